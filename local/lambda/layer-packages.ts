/**
 * Decides which locally installed packages stand in for those of a function's layers. Lambda has none of them, so they
 * do only where a layer may not work locally.
 *
 * | a layer                                        | installed packages                                             |
 * |------------------------------------------------|----------------------------------------------------------------|
 * | is not loaded                                  | can all be imported, after those of the loaded layers          |
 * | has an AWS SDK that ignores `AWS_ENDPOINT_URL` | replace that SDK                                               |
 * | has native code                                | replace its other packages, as any may depend on a native one  |
 * | any other                                      | do not stand in                                                |
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FunctionDefinition } from './function-definition';
import { listModuleFolders } from './layers';
import { toRecord, tryParseJson } from '../shared/json';
import { listFiles } from '../shared/list-files';

const SDK_PACKAGES = ['@aws-sdk', 'aws-sdk', 'boto3', 'botocore', 's3transfer'];

/** An addon, a shared library, or a package with a program for one platform, such as `@esbuild/linux-x64`. */
const NATIVE_FILE = /\.(?:node|so(?:\.\d+)*)$|\blinux-(?:x64|arm64)\b/;

/** 3.428.0 is known to read `AWS_ENDPOINT_URL`: https://github.com/aws/aws-sdk-js-v3/issues/5364 */
const FIRST_MINOR_WITH_ENDPOINT_URL = 428;

export function hasUnloadedLayer({ hasLayers = false, listLayers }: FunctionDefinition): boolean {
  if (listLayers === undefined) return hasLayers;
  return listLayers().some(({ folder }) => folder === undefined);
}

/** Lists the packages, npm scopes and Python modules of the loaded layers whose installed copies come first. */
export function listReplaceablePackages({ runtime, listLayers }: FunctionDefinition): readonly string[] {
  const layers = listLayers?.().flatMap(({ folder }) => folder ?? []) ?? [];
  return layers.flatMap((layer) => listModuleFolders(layer, runtime)).flatMap(listReplaceable);
}

function listReplaceable(folder: string): readonly string[] {
  const hasOldSdk = hasOldClient(folder) || hasOldBotocore(folder);
  const hasNativeCode = listFiles(folder).some((file) => NATIVE_FILE.test(file));

  // A Python module can be one file, such as `_cffi_backend.cpython-313-x86_64-linux-gnu.so`.
  const names = readdirSync(folder).map((entry) => entry.replace(/\.(?:py|(?:[\w-]+\.)?so)$/, ''));
  return names.filter((name) => (SDK_PACKAGES.includes(name) ? hasOldSdk : hasNativeCode));
}

/** Version 2 ignores the variable, too, but sdk-v2.cjs redirects its calls. */
function hasOldClient(folder: string): boolean {
  const scope = join(folder, '@aws-sdk');
  if (!existsSync(scope)) return false;

  const clients = readdirSync(scope).filter((name) => name.startsWith('client-'));
  return clients.some((client) => {
    const manifest = readIfPresent(join(scope, client, 'package.json'));
    const { version } = toRecord(tryParseJson(manifest));
    const [, minor] = /^3\.(\d+)/.exec(String(version)) ?? [];
    return Number(minor) < FIRST_MINOR_WITH_ENDPOINT_URL;
  });
}

function hasOldBotocore(folder: string): boolean {
  const botocore = join(folder, 'botocore');
  if (!existsSync(botocore)) return false;

  return !readIfPresent(join(botocore, 'configprovider.py')).includes('AWS_ENDPOINT_URL');
}

function readIfPresent(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}
