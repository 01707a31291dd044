/**
 * Where a provider's code comes from: a source file that is bundled at synth, or code that is built already.
 */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { assetCode, AssetSource } from './private/bundling/asset-handler';
import { bundleEntry, EntrySource } from './private/bundling/bundle-entry';
import { USE_A_RELAY } from './private/bundling/entry';
import { checkIs, checkPattern, misuse } from './private/checks';
import { nodeRuntime } from './private/node-runtime';

/** How `ProviderHandler.fromEntry` bundles. */
export interface EntryHandlerOptions {
  /**
   * Name of the export that Lambda calls.
   *
   * @default 'handler'
   */
  readonly exportName?: string;

  /**
   * Packages that are not bundled. `*` stands for any text.
   *
   * By default, everything is bundled, also the AWS SDK, so that the handler runs with the versions of your
   * tests. With `['@aws-sdk/*']`, the bundle is smaller, and uses the SDK of Lambda's runtime. It is an error
   * at synth to import a package statically that neither the runtime nor a layer has.
   *
   * @default - everything that is imported is bundled
   */
  readonly externalModules?: string[];

  /**
   * Whether to minify the bundle. Functions and classes keep their names, so that stack traces stay readable.
   *
   * @default true
   */
  readonly minify?: boolean;

  /**
   * Whether to add a source map of the whole bundle, with the sources.
   *
   * Node.js uses it when the function's environment has `NODE_OPTIONS: '--enable-source-maps'`. Without it,
   * there is a small map of your own files, by which stack traces in the log name them.
   *
   * @default false
   */
  readonly sourceMap?: boolean;

  /**
   * Global names to replace by constant expressions, such as `{ 'process.env.STAGE': '"test"' }`.
   *
   * @default - nothing is replaced
   */
  readonly define?: { [name: string]: string };

  /**
   * How to bundle files other than code, by extension, such as `{ '.sql': 'text' }`.
   *
   * @default - esbuild's own choice
   * @see https://esbuild.github.io/content-types/
   */
  readonly loader?: { [extension: string]: string };

  /**
   * Path of the `tsconfig.json` to use.
   *
   * @default - the nearest one above each file
   */
  readonly tsconfig?: string;
}

/** Options of `ProviderHandler.fromAsset`. */
export interface AssetHandlerOptions {
  /**
   * The language that the code is written in.
   *
   * @default - the provider's `runtime`, else the newest Node.js that Lambda offers in the stack's region
   */
  readonly runtime?: lambda.Runtime;
}

/**
 * What a handler needs to know of its function.
 *
 * @internal
 */
export interface HandlerContext {
  /** The provider's `runtime`, if it has one. */
  readonly runtime?: lambda.Runtime;
  readonly hasLayers: boolean;
  /** Whether the provider has a `totalTimeout`. Only then is the handler's `poll` called. */
  readonly isPolled: boolean;
}

/**
 * What a handler gives to the function.
 *
 * @internal
 */
export interface HandlerConfig {
  readonly code: lambda.Code;
  readonly handler: string;
  readonly runtime: lambda.Runtime;
}

/** Where the code of a provider comes from. */
export class ProviderHandler {
  /**
   * A source file in JavaScript or TypeScript. The esbuild of your project bundles it at synth, without a
   * lock file or Docker.
   *
   * The file exports `handler`, which `defineHandler` of `cdk-custom-resource-kit/runtime` makes. The
   * bundle's hash depends on its content only. It is an error at synth if the file is missing, does not
   * bundle, does not export the handler, or imports the CDK, and also if `defineHandler` refuses its methods.
   * To find that out, this package loads the bundle once, in a process without access to the modules of
   * Node.js, the environment or the network.
   *
   * The file and the packages that it imports may be ES modules or CommonJS. A file with `await` at its top
   * level is not loaded at synth.
   *
   * @param entry path of the file, with or without its extension, or its URL, such as that of
   * `import.meta.resolve`
   * @param options how to bundle
   */
  public static fromEntry(entry: string, options: EntryHandlerOptions = {}): ProviderHandler {
    return new ProviderHandler({ ...options, entry, exportName: options.exportName ?? 'handler' });
  }

  /**
   * Code in any language that is built already: a folder or an archive.
   *
   * @param path path of the folder or archive
   * @param handler what Lambda calls, in the notation of the language, such as `index.handler` for the export
   * `handler` of `index.js`
   * @param options the language, if the provider does not name it
   */
  public static fromAsset(path: string, handler: string, options: AssetHandlerOptions = {}): ProviderHandler {
    return new ProviderHandler({ path, handler }, options.runtime);
  }

  /** What Lambda calls, in the notation of the language, such as `index.handler`. */
  public readonly handler: string;

  private constructor(
    private readonly source: EntrySource | AssetSource,
    private readonly runtime?: lambda.Runtime,
  ) {
    this.handler = 'path' in source ? source.handler : `index.${source.exportName}`;
  }

  /** @internal */
  public _bind(scope: Construct, context: HandlerContext): HandlerConfig {
    const given = this.runtimeGiven(scope, context.runtime);
    const runtime = given ?? nodeRuntime(scope);
    checkIs(scope, this.handler, {
      name: 'handler',
      member: 'includes',
      allowed: 'what Lambda calls, as text',
      fix: 'for example "index.handler"',
    });
    if ('path' in this.source) {
      return { code: assetCode(scope, this.source, given), handler: this.handler, runtime };
    }
    if (runtime.family !== lambda.RuntimeFamily.NODEJS) {
      throw misuse(
        scope,
        `runtime must be a Node.js runtime for a handler from an entry, got ${runtime.name}; ${USE_A_RELAY}`,
      );
    }
    checkNodeVersion(scope, runtime);
    checkPattern(scope, this.source.exportName, {
      name: 'exportName',
      pattern: /^[A-Za-z_$][\w$]*$/,
      allowed: 'the name of an export',
      fix: 'for example "handler"',
    });
    return {
      code: bundleEntry(scope, this.source, { ...context, runtime }),
      handler: this.handler,
      runtime,
    };
  }

  private runtimeGiven(scope: Construct, ofProvider?: lambda.Runtime): lambda.Runtime | undefined {
    if (this.runtime !== undefined && ofProvider !== undefined && !this.runtime.runtimeEquals(ofProvider)) {
      throw misuse(
        scope,
        `runtime must be the handler's (${this.runtime.name}), got ${ofProvider.name}; give one of them`,
      );
    }
    return this.runtime ?? ofProvider;
  }
}

/** The oldest Node.js that the runtime of this package works on. */
const OLDEST_NODE = 20;

function checkNodeVersion(scope: Construct, runtime: lambda.Runtime): void {
  const version = /^nodejs(\d+)\.x$/.exec(runtime.name)?.[1];
  if (version === undefined || Number(version) >= OLDEST_NODE) return;
  throw misuse(
    scope,
    `runtime must be nodejs${OLDEST_NODE}.x or newer, got ${runtime.name}; leave it out to get the newest`,
  );
}
