import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { pathToFileURL } from 'url';
import { Duration, Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { applySourceMaps } from '../../../lambda/shared/source-map';
import { EntryHandlerOptions, ProviderHandler, ResourceProvider, ResourceProviderProps } from '../../../src';
import { aFolder, anApp, aProject, aStack, captureMessage, removeTemporaryFolders, ROOT, theOne } from '../support';

afterAll(removeTemporaryFolders);

const SOURCE = 'export const handler = async (event: { name: string }) => `hello ${event.name}`;';

function aProviderWith(
  handler: ProviderHandler,
  props: Partial<ResourceProviderProps> = {},
  stack = aStack(),
  id = 'Provider',
): ResourceProvider {
  return new ResourceProvider(stack, id, { handler, ...props });
}

function fromEntry(
  entry: string,
  options?: EntryHandlerOptions,
  props?: Partial<ResourceProviderProps>,
): ResourceProvider {
  return aProviderWith(ProviderHandler.fromEntry(entry, options), props);
}

/** The folder that is uploaded for a provider. */
function findStagedFolder(provider: ResourceProvider): string {
  const assembly =
    Stack.of(provider).node.root.node.tryFindChild('Stack') === undefined ? undefined : synthesize(provider);
  if (assembly === undefined) throw new Error('expected the stack to be named Stack');
  const manifest: { files: Record<string, { source: { path: string } }> } = JSON.parse(
    fs.readFileSync(path.join(assembly, 'Stack.assets.json'), 'utf8'),
  );
  return path.join(assembly, manifest.files[provider.handlerHash]?.source.path ?? 'missing');
}

function synthesize(provider: ResourceProvider): string {
  const root = provider.node.root;
  if (!('synth' in root) || typeof root.synth !== 'function') throw new Error('expected an app');
  return root.synth().directory;
}

function readBundle(provider: ResourceProvider): string {
  return fs.readFileSync(path.join(findStagedFolder(provider), 'index.js'), 'utf8');
}

/** Calls an export of a bundle in a separate process, as Lambda does. */
function run(folder: string, exportName: string, event: unknown): unknown {
  const file = fs.readdirSync(folder).find((name) => /\.m?js$/.test(name));
  const script = `import('./${file}').then((bundle) => bundle.${exportName}(${JSON.stringify(event)})).then((result) => console.log(JSON.stringify(result)))`;
  return JSON.parse(execFileSync(process.execPath, ['-e', script], { cwd: folder, encoding: 'utf8' }));
}

describe('fromEntry', () => {
  test.each(['user.handler.ts', 'user.handler.mts', 'user.handler.js', 'user.handler.mjs', 'user.handler.cjs'])(
    'finds %s with and without its extension',
    (file) => {
      const source = file.endsWith('.cjs')
        ? 'exports.handler = async (event) => `hello ${event.name}`;'
        : SOURCE.replace(': { name: string }', '');
      const folder = aProject({ [file]: source });

      const provider = fromEntry(path.join(folder, 'user.handler'));

      expect(provider.handlerHash).toBe(fromEntry(path.join(folder, file)).handlerHash);
      expect(run(findStagedFolder(provider), 'handler', { name: 'bob' })).toBe('hello bob');
    },
  );

  test('finds a file by its URL, which is what ES modules pass', () => {
    const file = path.join(aProject({ 'user.ts': SOURCE }), 'user.ts');

    expect(fromEntry(pathToFileURL(file).href).handlerHash).toBe(fromEntry(file).handlerHash);
  });

  test('two handlers of one folder are two assets', () => {
    const folder = aProject({ 'a.ts': SOURCE, 'b.ts': SOURCE.replace('hello', 'bye') });
    const stack = aStack();

    const [a, b] = ['a', 'b'].map((name) =>
      aProviderWith(ProviderHandler.fromEntry(path.join(folder, name)), {}, stack, name),
    );

    expect(a?.handlerHash).not.toBe(b?.handlerHash);
    expect(a === undefined ? '' : readBundle(a)).toContain('hello ');
    expect(b === undefined ? '' : readBundle(b)).toContain('bye ');
  });

  test('the hash depends on the code, not on its location, timestamps or file modes', () => {
    const files = {
      'deep/er/user.ts': `import { greet } from '../greet';\n${SOURCE}\nexport const used = greet;`,
      'deep/greet.ts': 'export const greet = 1;',
    };
    const [first, second] = [aProject(files), aProject(files)];
    fs.chmodSync(path.join(second, 'deep/er/user.ts'), 0o700);
    fs.utimesSync(path.join(second, 'deep/er/user.ts'), 0, 0);
    fs.writeFileSync(
      path.join(second, 'deep/er/user.ts'),
      `// a comment\r\n${files['deep/er/user.ts'].replaceAll('\n', '\r\n')}`,
    );

    expect(fromEntry(path.join(first, 'deep/er/user')).handlerHash).toBe(
      fromEntry(path.join(second, 'deep/er/user')).handlerHash,
    );
  });

  test('the hash changes with a file that the entry imports', () => {
    const computeHash = (greeting: string) => {
      const folder = aProject({
        'user.ts': "import { greet } from './greet';\nexport const handler = async () => greet;",
        'greet.ts': `export const greet = '${greeting}';`,
      });
      return fromEntry(path.join(folder, 'user')).handlerHash;
    };

    expect(computeHash('hello')).not.toBe(computeHash('bye'));
  });

  test('the bundle contains no local paths, even if it is not minified', () => {
    const folder = aProject({ 'user.ts': `import './other';\n${SOURCE}`, 'other.ts': 'console.log(__filename);' });

    for (const minify of [true, false]) {
      expect(readBundle(fromEntry(path.join(folder, 'user'), { minify }))).not.toContain(folder);
    }
  });

  test('keeps the names of functions and classes', () => {
    const folder = aProject({
      'user.ts':
        'class NoSuchTable extends Error {}\nexport const handler = async () => new NoSuchTable().constructor.name;',
    });

    expect(run(findStagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', {})).toBe('NoSuchTable');
  });

  test('another export is called by its name', () => {
    const folder = aProject({ 'user.ts': SOURCE.replace('handler', 'onEvent') });
    const provider = fromEntry(path.join(folder, 'user'), { exportName: 'onEvent' });

    expect(theOne(Stack.of(provider), 'AWS::Lambda::Function', /^Provider/)[1].Handler).toBe('index.onEvent');
    expect(run(findStagedFolder(provider), 'onEvent', { name: 'bob' })).toBe('hello bob');
  });

  test('accepts an export that is re-exported from another file', () => {
    const folder = aProject({ 'user.ts': "export * from './real';", 'real.ts': SOURCE });

    expect(run(findStagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', { name: 'bob' })).toBe('hello bob');
  });

  test('define, loader and tsconfig reach esbuild', () => {
    const folder = aProject({
      'user.ts':
        "import query from './query.sql';\nimport { end } from '~/end';\ndeclare const STAGE: string;\nexport const handler = async () => STAGE + query + end;",
      'query.sql': 'select 1',
      'lib/end.ts': "export const end = '!';",
      'other.json': JSON.stringify({ compilerOptions: { paths: { '~/*': ['./lib/*'] } } }),
    });
    const provider = fromEntry(path.join(folder, 'user'), {
      define: { STAGE: '"test:"' },
      loader: { '.sql': 'text' },
      tsconfig: path.join(folder, 'other.json'),
    });

    expect(run(findStagedFolder(provider), 'handler', {})).toBe('test:select 1!');
  });

  test("logged stack traces name the author's files, using a map that contains only those files", () => {
    const folder = aProject({
      'package.json': '{}',
      'lib/user.ts':
        "import { check } from './check';\nimport { other } from 'other';\n\nexport const handler = async () => {\n  try {\n    check(other());\n  } catch (error) {\n    return (error as Error).stack;\n  }\n};",
      'lib/check.ts':
        'interface Long { name: string }\n\nexport function check(name: string): void {\n  if (name) throw new Error(name);\n}',
      'lib/node_modules/other/index.js': "exports.other = () => 'bob';",
    });
    const staged = findStagedFolder(fromEntry(path.join(folder, 'lib/user')));

    const stack = String(run(staged, 'handler', {}));

    expect(stack).toContain('index.js:');
    expect(applySourceMaps(stack)).toMatch(
      /^Error: bob\n +at check \(lib\/check\.ts:4:\d+\)\n +at (?:\w+\.)?handler \(lib\/user\.ts:6:\d+\)\n/,
    );
    expect(JSON.parse(fs.readFileSync(path.join(staged, 'index.js.map'), 'utf8')).sources.sort()).toEqual([
      'lib/check.ts',
      'lib/user.ts',
    ]);
  });

  test('sourceMap adds a full source map next to the bundle', () => {
    const folder = aProject({ 'user.ts': SOURCE });
    const provider = fromEntry(path.join(folder, 'user'), { sourceMap: true });

    expect(fs.readdirSync(findStagedFolder(provider)).sort()).toEqual(['index.js', 'index.js.map']);
    expect(fs.readFileSync(path.join(findStagedFolder(provider), 'index.js.map'), 'utf8')).not.toContain(folder);
  });

  test("finds this library's runtime even if the handler's project does not have it", () => {
    const folder = aFolder({
      'user.ts':
        "import * as runtime from 'cdk-custom-resource-kit/runtime';\nexport const handler = async () => typeof runtime;",
    });
    fs.mkdirSync(path.join(folder, 'node_modules'));
    fs.symlinkSync(path.join(ROOT, 'node_modules', 'esbuild'), path.join(folder, 'node_modules', 'esbuild'));

    expect(run(findStagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', {})).toBe('object');
  });

  test('syntax that the Lambda runtime does not support is transpiled', () => {
    const folder = aProject({
      'user.ts': 'export const handler = async () => { using x = { [Symbol.dispose]() {} }; return typeof x; };',
    });
    const provider = fromEntry(path.join(folder, 'user'), {}, { runtime: lambda.Runtime.NODEJS_20_X });

    expect(readBundle(provider)).not.toMatch(/\busing /);
    expect(run(findStagedFolder(provider), 'handler', {})).toBe('object');
  });

  test('a missing file is an error', () => {
    const folder = aProject({});

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: The handler entry ${folder}/user was not found, with or without an extension (.ts, .mts, ` +
        '.cts, .tsx, .js, .mjs, .cjs, .jsx). Correct the path.',
    );
  });

  test('a missing export is an error', () => {
    const folder = aProject({ 'user.ts': 'export const main = async () => {};' });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: The handler entry ${folder}/user.ts does not export "handler". Add that export, or set ` +
        'exportName.',
    );
  });

  test('a missing export of a CommonJS file is an error, too', () => {
    const folder = aProject({ 'user.js': 'exports.hander = async () => {};' });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: The handler entry ${folder}/user.js must export "handler" as a function, but its type is ` +
        'undefined. Create it with defineHandler, or set exportName.',
    );
  });

  test('an error from defineHandler is reported during synthesis', () => {
    const folder = aProject({
      'user.js': `
        const { defineHandler } = require('cdk-custom-resource-kit/runtime');
        exports.handler = defineHandler({ create: async () => {}, update: async () => {} });`,
    });

    const message = captureMessage(() => fromEntry(path.join(folder, 'user')));

    expect(message).toContain(`Stack/Provider: The handler entry ${folder}/user.js failed to load: defineHandler: `);
    expect(message).toMatch(/defineHandler: .*\bdelete\b/);
  });

  test('a warning from defineHandler is reported during synthesis', () => {
    const folder = aProject({
      'user.js': `
        const { defineHandler } = require('cdk-custom-resource-kit/runtime');
        exports.handler = defineHandler({ create() {}, update() {}, delete() {}, replaceOn: ['name'] });`,
    });
    const stack = aStack();

    new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromEntry(path.join(folder, 'user')) });

    expect(
      Annotations.fromStack(stack)
        .findWarning('/Stack/Provider', Match.anyValue())
        .map(({ entry }) => entry.data),
    ).toEqual([expect.stringMatching(/^defineHandler: .*\bread\b.*\[ack: cdk-custom-resource-kit:handler\]$/)]);
  });

  test('a handler with poll is an error if the provider has no totalTimeout', () => {
    const folder = aProject({
      'user.js': `
        const { defineHandler } = require('cdk-custom-resource-kit/runtime');
        exports.handler = defineHandler({ create: async () => ({ pending: 1 }), poll: async () => {}, update: async () => {}, delete: async () => {} });`,
    });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: The handler entry ${folder}/user.js has a poll method, which requires totalTimeout on ` +
        'the provider. Set it to how long the work can take.',
    );
    expect(() => fromEntry(path.join(folder, 'user'), {}, { totalTimeout: Duration.minutes(30) })).not.toThrow();
  });

  test('loading a handler during synthesis has no side effects', () => {
    const folder = aProject({
      'user.js': `
        exports.handler = async () => {};
        Promise.reject(new Error('no connection'));
        require('fs').writeFileSync(\`\${__dirname}/written\`, String(process.env.TABLE));
        throw new Error('no table');`,
    });

    fromEntry(path.join(folder, 'user'));

    expect(fs.readdirSync(folder).sort()).toEqual(['node_modules', 'user.js']);
  });

  test('an invalid export name is an error', () => {
    const folder = aProject({ 'user.ts': SOURCE });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user'), { exportName: 'index.handler' }))).toBe(
      'Stack/Provider: exportName must be the name of an export, but it is "index.handler". Pass an identifier, ' +
        'such as "handler".',
    );
  });

  test('a syntax error is reported with its location', () => {
    const folder = aProject({ 'user.ts': 'export const handler = async () => {' });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: The handler entry ${folder}/user.ts could not be bundled. Fix the source.\nuser.ts:1:36: ` +
        'Unexpected end of file',
    );
  });

  test('a missing package is an error that explains the fix', () => {
    const folder = aProject({ 'user.ts': `import 'no-such-package';\n${SOURCE}` });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: The handler entry ${folder}/user.ts could not be bundled. Install the missing package, ` +
        'or list it in externalModules if a layer provides it.\nuser.ts:1:7: Could not resolve "no-such-package"',
    );
  });

  test('the CDK in the bundle is an error with the chain of imports', () => {
    const folder = aProject({
      'user.ts': `import { TABLE } from './shared';\n${SOURCE}\nconsole.log(TABLE);`,
      'shared.ts': "import { Construct } from 'constructs';\nexport const TABLE = Construct.name;",
    });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
      'Stack/Provider: The handler imports the CDK: user.ts → shared.ts → constructs. Move constructs out of ' +
        'the files that the handler imports. From this library, import only cdk-custom-resource-kit/runtime and ' +
        'cdk-custom-resource-kit/contract.',
    );
  });

  test('the chain shows packages by name', () => {
    const folder = aFolder({
      'user.ts': "import { defineHandler } from '@acme/kit';\nexport const handler = defineHandler({});",
      'node_modules/@acme/kit/index.js': "exports.defineHandler = require('./lib/handler');",
      'node_modules/@acme/kit/lib/handler.js': "module.exports = require('aws-cdk-lib/aws-lambda').Function;",
    });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toContain(
      ' user.ts → @acme/kit → aws-cdk-lib/aws-lambda.',
    );
  });

  test('importing only types from the CDK is allowed', () => {
    const folder = aProject({ 'user.ts': `import { Stack } from 'aws-cdk-lib';\nexport type Of = Stack;\n${SOURCE}` });

    expect(() => fromEntry(path.join(folder, 'user'))).not.toThrow();
  });

  test('without esbuild there is an error with the command that installs it', () => {
    const [folder, elsewhere] = [aFolder({ 'user.ts': SOURCE }), aFolder({})];
    const cwd = jest.spyOn(process, 'cwd').mockReturnValue(elsewhere);
    try {
      expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toBe(
        `Stack/Provider: Bundling ${folder}/user.ts requires esbuild, which cannot be resolved from that file or ` +
          `from ${elsewhere}. Run: npm install --save-dev esbuild`,
      );
    } finally {
      cwd.mockRestore();
    }
  });

  test('esbuild is resolved from the working directory for entries outside it', () => {
    const folder = aFolder({ 'user.ts': SOURCE });

    expect(run(findStagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', { name: 'bob' })).toBe('hello bob');
  });

  test.each(['index.rb', 'main.go', 'Handler.java'])('the entry %s is an error that suggests RelayProvider', (name) => {
    const entry = path.join(aFolder({ [name]: '' }), name);

    expect(captureMessage(() => fromEntry(entry))).toBe(
      `Stack/Provider: The handler entry ${entry} is not JavaScript or TypeScript. Create a lambda.Function for ` +
        'this code, and pass it to a RelayProvider.',
    );
  });

  test('a runtime of another language is an error', () => {
    const folder = aProject({ 'user.ts': SOURCE });

    expect(
      captureMessage(() => fromEntry(path.join(folder, 'user'), {}, { runtime: lambda.Runtime.PYTHON_3_13 })),
    ).toMatch(
      /^Stack\/Provider: A handler from an entry requires a Node\.js runtime, but runtime is python3\.13\. .*RelayProvider/,
    );
  });

  test('a Node.js that is too old is an error', () => {
    const folder = aProject({ 'user.ts': SOURCE });

    expect(
      captureMessage(() => fromEntry(path.join(folder, 'user'), {}, { runtime: lambda.Runtime.NODEJS_18_X })),
    ).toBe(
      'Stack/Provider: runtime must be nodejs20.x or later, but it is nodejs18.x. Omit it to use the latest ' +
        'version.',
    );
  });
});

describe('packages and handlers written for ES modules, and those written for CommonJS, work in one bundle', () => {
  const PACKAGES = {
    // As yargs 18 and many others do.
    'packages/modern/index.mjs': `
      import { createRequire } from 'node:module';
      export const platform = () => createRequire(import.meta.url)('node:os').platform();`,
    'packages/old/index.cjs': `
      exports.platform = () => { const name = ['o', 's'].join(''); return require(name).platform(); };
      exports.folder = () => __dirname;
      exports.file = () => __filename;`,
  };
  // ES modules often declare these names themselves.
  const USER = `
    import { createRequire } from 'node:module';
    import { dirname } from 'node:path';
    import { fileURLToPath } from 'node:url';
    import { platform } from './packages/modern/index.mjs';
    import old from './packages/old/index.cjs';
    const require = createRequire(import.meta.url);
    const __filename = fileURLToPath(import.meta.url);
    const __dirname = dirname(__filename);
    export const handler = async () => ({
      platforms: [platform(), old.platform(), require('node:os').platform()],
      folders: [old.folder(), __dirname, import.meta.dirname],
      files: [old.file(), __filename, import.meta.filename],
    });`;

  test.each([
    ['index.js', USER],
    ['index.mjs', `const started = await Promise.resolve('awaited at the top');\n${USER}\nexport { started };`],
  ])('%s', (file, source) => {
    for (const minify of [true, false]) {
      const folder = findStagedFolder(
        fromEntry(path.join(aProject({ ...PACKAGES, 'user.mjs': source }), 'user'), { minify }),
      );

      const here = fs.realpathSync(folder);
      expect(run(folder, 'handler', {})).toEqual({
        platforms: Array(3).fill(process.platform),
        folders: Array(3).fill(here),
        files: Array(3).fill(path.join(here, file)),
      });
    }
  });

  test('define can set members of import.meta', () => {
    const folder = aProject({
      'user.mjs': 'export const handler = async () => [import.meta.env.STAGE, typeof import.meta.url];',
    });
    const provider = fromEntry(path.join(folder, 'user'), { define: { 'import.meta.env.STAGE': '"test"' } });

    expect(run(findStagedFolder(provider), 'handler', {})).toEqual(['test', 'string']);
  });

  test('an error from defineHandler is still reported', () => {
    const folder = aProject({
      'user.mjs': `
        import { createRequire } from 'node:module';
        import { defineHandler } from 'cdk-custom-resource-kit/runtime';
        const { platform } = createRequire(import.meta.url)('node:os');
        export const handler = defineHandler({ create: async () => platform(), update: async () => {} });`,
    });

    expect(captureMessage(() => fromEntry(path.join(folder, 'user')))).toMatch(/user\.mjs .*defineHandler: /);
  });
});

describe('externalModules', () => {
  function importing(code: string): string {
    return path.join(aProject({ 'user.ts': `${code}\n${SOURCE}` }), 'user');
  }

  test('the AWS SDK of the runtime and the modules of Node.js may stay imports', () => {
    const provider = fromEntry(
      importing("import { S3 } from '@aws-sdk/client-s3';\nimport 'node:fs';\nimport 'path';\nconsole.log(S3);"),
      { externalModules: ['@aws-sdk/*'] },
    );

    expect(readBundle(provider)).toContain('require("@aws-sdk/client-s3")');
  });

  test('a static import that neither the runtime nor a layer has is an error', () => {
    expect(
      captureMessage(() => fromEntry(importing("import pg from 'pg';\nconsole.log(pg);"), { externalModules: ['pg'] })),
    ).toBe(
      'Stack/Provider: The external module "pg" is not in the Lambda runtime, and the function has no layers. ' +
        'Remove it from externalModules to bundle it, or add a layer that provides it.',
    );
  });

  test('an optional import of such a module causes a warning', () => {
    const provider = fromEntry(importing("try { require('pg-native'); } catch {}"), { externalModules: ['pg-*'] });

    Annotations.fromStack(Stack.of(provider)).hasWarning(
      '/Stack/Provider',
      Match.stringLikeRegexp('"pg-native".*externalModuleNotInRuntime'),
    );
  });

  test('an optional import that is not declared external causes no warning', () => {
    const provider = fromEntry(
      importing(
        "export const sdk = async () => { try { return await import('aws-sdk-2'); } catch { return undefined; } };",
      ),
      { externalModules: ['@aws-sdk/*'] },
    );

    Annotations.fromStack(Stack.of(provider)).hasNoWarning('*', Match.anyValue());
  });

  test('any external module is allowed if the function has layers', () => {
    const stack = aStack();
    const layers = [
      lambda.LayerVersion.fromLayerVersionArn(stack, 'Layer', 'arn:aws:lambda:us-east-1:123456789012:layer:l:1'),
    ];
    const handler = ProviderHandler.fromEntry(importing("import pg from 'pg';\nconsole.log(pg);"), {
      externalModules: ['pg'],
    });

    expect(() => aProviderWith(handler, { layers }, stack)).not.toThrow();
  });
});

describe('fromAsset', () => {
  test('is used as it is, in any language', () => {
    const folder = aFolder({ 'main.py': 'def handler(event, context): pass' });
    const provider = aProviderWith(
      ProviderHandler.fromAsset(folder, 'main.handler', { runtime: lambda.Runtime.PYTHON_3_13 }),
    );

    expect(theOne(Stack.of(provider), 'AWS::Lambda::Function', /^Provider/)[1]).toMatchObject({
      Handler: 'main.handler',
      Runtime: 'python3.13',
    });
    expect(fs.readdirSync(findStagedFolder(provider))).toEqual(['main.py']);
  });

  test('the runtime may come from the provider, or from both if it is the same', () => {
    const folder = aFolder({ 'main.py': '' });
    const runtime = lambda.Runtime.PYTHON_3_13;

    expect(() => aProviderWith(ProviderHandler.fromAsset(folder, 'main.handler'), { runtime })).not.toThrow();
    expect(() =>
      aProviderWith(ProviderHandler.fromAsset(folder, 'main.handler', { runtime }), { runtime }),
    ).not.toThrow();
    expect(
      captureMessage(() =>
        aProviderWith(ProviderHandler.fromAsset(folder, 'main.handler', { runtime }), {
          runtime: lambda.Runtime.NODEJS_22_X,
        }),
      ),
    ).toBe("Stack/Provider: The provider's runtime is nodejs22.x, but the handler's is python3.13. Set only one.");
  });

  test('the hash depends on names and contents, not on the folder', () => {
    const computeHash = (files: Record<string, string>) =>
      aProviderWith(ProviderHandler.fromAsset(aFolder(files), 'index.handler')).handlerHash;

    expect(computeHash({ 'index.js': 'a' })).toBe(computeHash({ 'index.js': 'a' }));
    expect(computeHash({ 'index.js': 'a' })).not.toBe(computeHash({ 'index.js': 'b' }));
    expect(computeHash({ 'index.js': 'a' })).not.toBe(computeHash({ 'index.mjs': 'a' }));
  });

  test.each([
    ['index.handler', 'index.py'],
    ['com.example.Users::handle', '"com.example.Users::handle"'],
    ['bootstrap', '"bootstrap"'],
  ])('without a runtime the handler %s is an error', (handler, got) => {
    expect(captureMessage(() => aProviderWith(ProviderHandler.fromAsset(aFolder({ 'index.py': '' }), handler)))).toBe(
      `Stack/Provider: ${got} is not a Node.js handler, and runtime is not set. Create a lambda.Function for ` +
        'this code, and pass it to a RelayProvider. If the code responds to CloudFormation itself, set runtime ' +
        'instead.',
    );
  });

  test('a missing folder is an error', () => {
    const folder = path.join(aFolder({}), 'dist');

    expect(captureMessage(() => aProviderWith(ProviderHandler.fromAsset(folder, 'index.handler')))).toBe(
      `Stack/Provider: The handler asset ${folder} does not exist. Build it first, or correct the path.`,
    );
  });

  test.each([
    [{}, 'no files'],
    [{ 'index.ts': '' }, 'index.ts'],
    [{ a: '', b: '', c: '', d: '', e: '', f: '', g: '' }, 'a, b, c, d, e and 2 more'],
  ])('a folder without the file of the handler is an error: %j', (files, got) => {
    const folder = aFolder(files);

    expect(captureMessage(() => aProviderWith(ProviderHandler.fromAsset(folder, 'index.handler')))).toBe(
      `Stack/Provider: The handler "index.handler" requires index.js or index.mjs or index.cjs, but ${folder} ` +
        `contains ${got}. Build the asset first, or correct the handler's file name.`,
    );
  });

  test('a source file is an error', () => {
    const file = path.join(aFolder({ 'user.ts': SOURCE }), 'user.ts');

    expect(captureMessage(() => aProviderWith(ProviderHandler.fromAsset(file, 'user.handler')))).toBe(
      `Stack/Provider: The handler asset must be a folder or an archive, but ${file} is a source file. Pass its ` +
        'folder, or use ProviderHandler.fromEntry.',
    );
  });

  test.each(['handler', '.handler', 'index.', 'index.js'])('the handler %j is an error', (handler) => {
    expect(captureMessage(() => aProviderWith(ProviderHandler.fromAsset(aFolder({}), handler)))).toBe(
      'Stack/Provider: handler must have the form <file>.<function>, such as "index.handler", but it is ' +
        `${JSON.stringify(handler)}.`,
    );
  });

  test('archives are not inspected, nor is code in languages whose handlers do not name a file', () => {
    const folder = aFolder({ 'code.zip': 'not looked into' });

    expect(() =>
      aProviderWith(ProviderHandler.fromAsset(path.join(folder, 'code.zip'), 'index.handler')),
    ).not.toThrow();
    expect(() =>
      aProviderWith(ProviderHandler.fromAsset(folder, 'com.example.Main::handle', { runtime: lambda.Runtime.JAVA_21 })),
    ).not.toThrow();
  });
});

test('a stack that is not deployed needs no bundle, and its hash is the same', () => {
  const folder = aProject({ 'user.ts': SOURCE });
  const handler = ProviderHandler.fromEntry(path.join(folder, 'user'));
  const skipped = new Stack(anApp({ context: { 'aws:cdk:bundling-stacks': [] } }), 'Stack');

  expect(aProviderWith(handler, {}, skipped).handlerHash).toBe(aProviderWith(handler).handlerHash);
});
