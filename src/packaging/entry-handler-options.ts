/** Bundling options for `ProviderHandler.fromEntry`. */
export interface EntryHandlerOptions {
  /**
   * The name of the export that Lambda calls.
   *
   * @default 'handler'
   */
  readonly exportName?: string;

  /**
   * Files and folders to deploy with the bundle, such as `['migrations']`.
   *
   * Each path is absolute, or relative to the entry's folder. The files keep their position relative to the entry, so
   * the handler finds them in Lambda as it does in the source: `path.join(__dirname, 'migrations')`. In a bundle,
   * `__dirname` and `import.meta` refer to the entry's folder in every module.
   *
   * The files' names and contents count for `handlerHash`. Symbolic links are followed. Files of editors and operating
   * systems, such as `.DS_Store`, are omitted. Synthesis fails if a path is missing, or is a folder without files.
   * Other hidden files are deployed. If a file imports a package, list that in `nodeModules`.
   *
   * @default - only what the handler imports is deployed
   */
  readonly files?: string[];

  /**
   * Packages that cannot be bundled, such as `['sharp']`. They are deployed in a `node_modules` folder instead.
   *
   * They are copied from your project with their dependencies. Each has the version that its importers in the bundle
   * use, or without an importer, the one that the entry would find. If a package publishes a build for each platform,
   * npm downloads the one for the function, without Docker. Synthesis fails if a package was compiled during its
   * installation, for another platform than the function's.
   *
   * Optional peers are not copied, so with `knex`, list `pg` too. Yarn's Plug'n'Play is not supported.
   *
   * Also list a driver that is loaded by a computed name, such as `['pg', 'pg-hstore']` for Sequelize. For a private
   * package, name its registry in `.npmrc`, even with Yarn, or npm looks for its build in the public registry.
   *
   * @default - all packages are bundled
   */
  readonly nodeModules?: string[];

  /**
   * Packages to exclude from the bundle.
   *
   * `*` matches any characters.
   *
   * By default, everything is bundled, including the AWS SDK, so the handler runs with the versions that you tested.
   * With `['@aws-sdk/*']`, the bundle is smaller and uses the SDK in the Lambda runtime. Synthesis fails if the handler
   * statically imports an excluded package that is not in the Lambda runtime, a layer or `files`.
   *
   * A package's optional dependencies that are not installed, such as Knex's drivers, need not be listed.
   *
   * @default - all imports are bundled
   */
  readonly externalModules?: string[];

  /**
   * Whether to minify the bundle.
   *
   * Functions and classes keep their names, so stack traces stay readable.
   *
   * @default true
   */
  readonly minify?: boolean;

  /**
   * Whether to include a full source map, with the sources.
   *
   * Node.js uses it if the function's environment has `NODE_OPTIONS: '--enable-source-maps'`. If this option is false,
   * the asset includes a small map of your own files, so logged stack traces still show their names.
   *
   * @default false
   */
  readonly sourceMap?: boolean;

  /**
   * Global identifiers to replace with constant expressions, such as `{ 'process.env.STAGE': '"test"' }`.
   *
   * @default - nothing is replaced
   */
  readonly define?: { [name: string]: string };

  /**
   * The esbuild loader for each file extension, such as `{ '.sql': 'text' }`.
   *
   * @default - esbuild's default loaders
   * @see https://esbuild.github.io/content-types/
   */
  readonly loader?: { [extension: string]: string };

  /**
   * The path of the `tsconfig.json` to use.
   *
   * Its `customConditions` select the source of a workspace package, as they do for `tsc`. By default, those of a
   * TypeScript entry apply to the whole bundle.
   *
   * @default - the `tsconfig.json` nearest to each source file
   */
  readonly tsconfig?: string;
}
