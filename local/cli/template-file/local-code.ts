/**
 * Finds the code of functions that name a local folder, as `sam build` and `aws cloudformation package` expect.
 *
 * https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-resource-function.html#sam-function-codeuri
 */
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { FUNCTION_TYPE, SAM_FUNCTION_TYPE } from './functions';
import { toMembers, Value, ValueObject } from '../../cloudformation/template/value';
import { findHandlerFile, HandlerFile, isTypeScript } from '../../shared/source-folder';

interface LocalCode extends HandlerFile {
  readonly folder: string;
  readonly runsWithoutBuild: boolean;
}

export interface PackagedTemplate {
  readonly template: ValueObject;
  /** The absolute paths of the source folders, by the `S3Key` that the template now has for each. */
  readonly folders: ReadonlyMap<string, string>;
}

/** Like `aws cloudformation package`, replaces each folder with an object key. It skips those that need a build. */
export function packageTemplate(template: ValueObject, path: string): PackagedTemplate {
  const resources: Record<string, Value> = { ...toMembers(template.Resources) };
  const folders = new Map<string, string>();

  for (const [id, resource] of Object.entries(resources)) {
    const code = findLocalCode(template, path, id);
    if (!code?.runsWithoutBuild) continue;

    const S3Key = `source-of-${id}.zip`;
    const attributes = toMembers(resource);
    resources[id] = { ...attributes, Properties: { ...toMembers(attributes.Properties), Code: { S3Key } } };
    folders.set(S3Key, resolve(code.folder));
  }

  return { template: { ...template, Resources: resources }, folders };
}

/** @returns the arguments of `check` for that handler, or undefined if its file does not exist */
export function findHandlerArguments(template: ValueObject, path: string, functionId: string): string | undefined {
  const { file, name } = findLocalCode(template, path, functionId) ?? {};
  return file && `${/[^\w./-]/.test(file) ? `"${file}"` : file} --handler ${name}`;
}

/** @returns undefined unless the resource is a function whose folder has its handler */
function findLocalCode(template: ValueObject, path: string, id: string): LocalCode | undefined {
  const { Type, Properties, Metadata } = toMembers(toMembers(template.Resources)[id]);
  if (Type !== FUNCTION_TYPE && Type !== SAM_FUNCTION_TYPE) return undefined;

  const globals = Type === SAM_FUNCTION_TYPE ? toMembers(toMembers(template.Globals).Function) : {};
  const { CodeUri = '.', Code = CodeUri, InlineCode, Handler, Runtime } = { ...globals, ...toMembers(Properties) };
  if (typeof Code !== 'string' || typeof Handler !== 'string' || InlineCode !== undefined) return undefined;

  const folder = isAbsolute(Code) ? Code : join(dirname(path), Code);
  // The runtime may come from a parameter or a mapping.
  const handler = findHandlerFile(folder, Handler, typeof Runtime === 'string' ? Runtime : undefined);
  if (handler === undefined) return undefined;

  const needsBuild = isTypeScript(handler) || toMembers(Metadata).BuildMethod !== undefined;
  return { ...handler, folder, runsWithoutBuild: Runtime !== undefined && !needsBuild };
}
