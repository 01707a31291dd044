/**
 * Turns code that is built during synthesis, in any language, into an asset.
 *
 * `cdk ls`, `cdk destroy`, `--exclusively` and unit tests select only some stacks, or none (`aws:cdk:bundling-stacks`).
 * docs/internals/packaging.md#stacks-that-are-not-selected explains what is built then.
 */
import * as fs from 'fs';
import * as path from 'path';
import {
  AssetHashType,
  CliCredentialsStackSynthesizer,
  DefaultStackSynthesizer,
  DockerImage,
  Lazy,
  Stack,
  Stage,
} from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { IConstruct } from 'constructs';
import { ReadableCode } from './prebuilt-code';
import { findRootStack } from '../../private/dependencies';
import { hasOwnSynthesizer, isInSelectedStack } from '../../private/selected-stacks';
import { whenComplete } from '../../private/when-complete';
import { sha256 } from '../../wire/hash';

/** The result of a build. */
export interface BuiltCode {
  /** Changes with the code, and is the same on every machine. */
  readonly hash: string;
  /** Stands for `hash` in the version of a job, if an upgrade of this library would change that. */
  readonly jobHash?: string;
  /** Set if the code depends on the function's final settings. Its result is staged instead, once the app is complete. */
  readonly finalize?: () => BuiltCode;
  /** Writes the asset's files to an empty folder. */
  write(folder: string): void;
}

/** aws-cdk-lib requires an image, but never uses it, because `tryBundle` succeeds. */
const IMAGE = 'cdk-custom-resource-kit';

/** Stands for the code in a stack that is not selected. It has no handler, so it fails if it is ever deployed. */
const NOT_BUILT: BuiltCode = { hash: 'not built', write: () => {} };

const builds = new WeakMap<IConstruct, () => BuiltCode>();

/** The `jobHash` of each function's staged code. */
const jobHashes = new WeakMap<IConstruct, string>();

/**
 * @param scope the provider or job
 * @param build is called when the function is created, later, or never, but not again after it has returned. It gets
 * the function's resource, because a blueprint may have changed its runtime or architecture
 */
export function createBuiltCode(scope: IConstruct, build: (resource: lambda.CfnFunction) => BuiltCode): lambda.Code {
  return new LateCode((resource) => {
    let built: BuiltCode | undefined;
    const buildOnce = (): BuiltCode => (built ??= build(resource));
    builds.set(scope, buildOnce);
    return isInSelectedStack(resource) ? buildOnce() : NOT_BUILT;
  });
}

/** Code that is only determined once the function's resource exists. */
class LateCode extends lambda.Code {
  private config?: lambda.CodeConfig;

  constructor(private readonly create: (resource: lambda.CfnFunction) => BuiltCode) {
    super();
  }

  public bind(): lambda.CodeConfig {
    return {
      s3Location: {
        bucketName: Lazy.string({ produce: () => this.config?.s3Location?.bucketName }),
        objectKey: Lazy.string({ produce: () => this.config?.s3Location?.objectKey }),
      },
    };
  }

  public override bindToResource(resource: lambda.CfnFunction, options?: lambda.ResourceBindOptions): void {
    const built = this.create(resource);
    const { finalize } = built;
    if (finalize === undefined) return this.attach(resource, built, options);

    whenComplete(resource, () => {
      // An app can be synthesized more than once.
      if (this.config === undefined) this.attach(resource, finalize(), options);
    });
  }

  private attach(resource: lambda.CfnFunction, built: BuiltCode, options?: lambda.ResourceBindOptions): void {
    if (built.jobHash !== undefined) jobHashes.set(resource, built.jobHash);
    const code = stage(resource.stack, built);
    this.config = code.bind(resource.node.scope ?? resource);
    code.bindToResource(resource, options);
  }
}

/** Builds the provider's code, if a resource in `scope` is in a selected stack. */
export function buildForResource(provider: IConstruct, scope: IConstruct): void {
  if (isInSelectedStack(scope)) builds.get(provider)?.();
}

/**
 * Returns the hash of the provider's code, or undefined if the code is prebuilt.
 *
 * Nothing shows which stack will use the hash. So if the build fails, the result is a token that only fails the
 * synthesis of a selected stack.
 */
export function findBuiltCodeHash(provider: IConstruct): string | undefined {
  const build = builds.get(provider);
  if (build === undefined) return undefined;

  try {
    return toAssetHash(build().hash);
  } catch (error) {
    return Lazy.uncachedString({
      produce: ({ scope }) => {
        if (isInSelectedStack(scope)) throw error;
        return NOT_BUILT.hash;
      },
    });
  }
}

/**
 * Whether new code of this library in an asset leaves a job's version as it is. The legacy synthesizer passes the key of
 * an asset as a parameter, and other libraries and subclasses choose keys of their own.
 */
export function canExcludeLibraryCode(stack: Stack): boolean {
  const { synthesizer } = findRootStack(stack);
  return [DefaultStackSynthesizer, CliCredentialsStackSynthesizer].some(
    ({ prototype }) => synthesizer.addFileAsset === prototype.addFileAsset,
  );
}

/** Makes the resolved properties of a job's function independent of this library's own files in its asset. */
export function excludeLibraryCode(resource: IConstruct, resolved: unknown): unknown {
  const jobHash = jobHashes.get(resource);
  const asset = resource.node.scope?.node.tryFindChild('Code');
  if (jobHash === undefined || !(asset instanceof Asset)) return resolved;
  return JSON.parse(JSON.stringify(resolved).split(asset.assetHash).join(toAssetHash(jobHash)));
}

/** The hash that aws-cdk-lib gives the asset under its own synthesizers. */
function toAssetHash(hash: string): string {
  return sha256(hash + JSON.stringify({ image: IMAGE, local: {} }));
}

function stage(stack: Stack, { hash, write }: BuiltCode): lambda.Code {
  const tryBundle = (folder: string): boolean => {
    write(folder);
    return true;
  };

  const bundling = { image: DockerImage.fromRegistry(IMAGE), local: { tryBundle } };
  // aws-cdk-lib requires a source folder, too. The CLI would upload it in place of code that was not built.
  const source = __dirname;
  if (hasOwnSynthesizer(stack)) {
    return lambda.Code.fromAsset(source, { assetHashType: AssetHashType.CUSTOM, assetHash: hash, bundling });
  }

  // aws-cdk-lib would skip the bundling, and publish the source folder.
  if (!stack.bundlingRequired && isInSelectedStack(stack)) return stageWithoutBundling(stack, { hash, write });

  // Other synthesizers, such as that of cdk-stacksets, expect a staged folder to be named by its fingerprint. The
  // variable keeps aws-cdk-lib from taking two handlers for the same asset.
  const environment = { CODE_HASH: hash };
  return lambda.Code.fromAsset(source, { assetHashType: AssetHashType.OUTPUT, bundling: { ...bundling, environment } });
}

/** The asset is named by the fingerprint of its files, so it has the key that it gets from bundling. */
function stageWithoutBundling(stack: Stack, { hash, write }: BuiltCode): lambda.Code {
  // A temporary folder would be gone when the CLI reads it under `--no-staging`.
  const folder = path.resolve(Stage.of(stack)?.assetOutdir ?? '', `code-${toAssetHash(hash)}`);
  fs.rmSync(folder, { recursive: true, force: true });
  fs.mkdirSync(folder, { recursive: true });
  write(folder);

  return new ReadableCode(folder);
}
