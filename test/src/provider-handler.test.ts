import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { pathToFileURL } from 'url';
import { Duration, Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { aFolder, anApp, aProject, aStack, messageOf, removeTemporaryFolders, ROOT, theOne } from './support';
import { withSources } from '../../lambda/shared/source-map';
import { EntryHandlerOptions, ProviderHandler, ResourceProvider, ResourceProviderProps } from '../../src';

afterAll(removeTemporaryFolders);

const ANSWER = 'export const handler = async (event: { name: string }) => `hello ${event.name}`;';

function aProviderOf(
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
  return aProviderOf(ProviderHandler.fromEntry(entry, options), props);
}

/** The folder that is uploaded for a provider. */
function stagedFolder(provider: ResourceProvider): string {
  const assembly =
    Stack.of(provider).node.root.node.tryFindChild('Stack') === undefined ? undefined : anAssemblyOf(provider);
  if (assembly === undefined) throw new Error('expected the stack to be named Stack');
  const manifest: { files: Record<string, { source: { path: string } }> } = JSON.parse(
    fs.readFileSync(path.join(assembly, 'Stack.assets.json'), 'utf8'),
  );
  return path.join(assembly, manifest.files[provider.handlerHash]?.source.path ?? 'missing');
}

function anAssemblyOf(provider: ResourceProvider): string {
  const root = provider.node.root;
  if (!('synth' in root) || typeof root.synth !== 'function') throw new Error('expected an app');
  return root.synth().directory;
}

function bundleOf(provider: ResourceProvider): string {
  return fs.readFileSync(path.join(stagedFolder(provider), 'index.js'), 'utf8');
}

/** Calls an export of a bundle in a process of its own, as Lambda does. */
function run(folder: string, exportName: string, event: unknown): unknown {
  const file = fs.readdirSync(folder).find((name) => /\.m?js$/.test(name));
  const script = `import('./${file}').then((bundle) => bundle.${exportName}(${JSON.stringify(event)})).then((answer) => console.log(JSON.stringify(answer)))`;
  return JSON.parse(execFileSync(process.execPath, ['-e', script], { cwd: folder, encoding: 'utf8' }));
}

describe('fromEntry', () => {
  test.each(['user.handler.ts', 'user.handler.mts', 'user.handler.js', 'user.handler.mjs', 'user.handler.cjs'])(
    'finds %s with and without its extension',
    (file) => {
      const source = file.endsWith('.cjs')
        ? 'exports.handler = async (event) => `hello ${event.name}`;'
        : ANSWER.replace(': { name: string }', '');
      const folder = aProject({ [file]: source });

      const provider = fromEntry(path.join(folder, 'user.handler'));

      expect(provider.handlerHash).toBe(fromEntry(path.join(folder, file)).handlerHash);
      expect(run(stagedFolder(provider), 'handler', { name: 'bob' })).toBe('hello bob');
    },
  );

  test('finds a file by its URL, as ES modules name them', () => {
    const file = path.join(aProject({ 'user.ts': ANSWER }), 'user.ts');

    expect(fromEntry(pathToFileURL(file).href).handlerHash).toBe(fromEntry(file).handlerHash);
  });

  test('two handlers of one folder are two assets', () => {
    const folder = aProject({ 'a.ts': ANSWER, 'b.ts': ANSWER.replace('hello', 'bye') });
    const stack = aStack();

    const [a, b] = ['a', 'b'].map((name) =>
      aProviderOf(ProviderHandler.fromEntry(path.join(folder, name)), {}, stack, name),
    );

    expect(a?.handlerHash).not.toBe(b?.handlerHash);
    expect(a === undefined ? '' : bundleOf(a)).toContain('hello ');
    expect(b === undefined ? '' : bundleOf(b)).toContain('bye ');
  });

  test('the hash depends on what the bundle does, not on where it lies, when it was written or who may read it', () => {
    const files = {
      'deep/er/user.ts': `import { greet } from '../greet';\n${ANSWER}\nexport const used = greet;`,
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
    const hashOf = (greeting: string) => {
      const folder = aProject({
        'user.ts': "import { greet } from './greet';\nexport const handler = async () => greet;",
        'greet.ts': `export const greet = '${greeting}';`,
      });
      return fromEntry(path.join(folder, 'user')).handlerHash;
    };

    expect(hashOf('hello')).not.toBe(hashOf('bye'));
  });

  test('the bundle holds no path of the machine, not even unminified', () => {
    const folder = aProject({ 'user.ts': `import './other';\n${ANSWER}`, 'other.ts': 'console.log(__filename);' });

    for (const minify of [true, false])
      expect(bundleOf(fromEntry(path.join(folder, 'user'), { minify }))).not.toContain(folder);
  });

  test('keeps the names of functions and classes', () => {
    const folder = aProject({
      'user.ts':
        'class NoSuchTable extends Error {}\nexport const handler = async () => new NoSuchTable().constructor.name;',
    });

    expect(run(stagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', {})).toBe('NoSuchTable');
  });

  test('another export is called by its name', () => {
    const folder = aProject({ 'user.ts': ANSWER.replace('handler', 'onEvent') });
    const provider = fromEntry(path.join(folder, 'user'), { exportName: 'onEvent' });

    expect(theOne(Stack.of(provider), 'AWS::Lambda::Function', /^Provider/)[1].Handler).toBe('index.onEvent');
    expect(run(stagedFolder(provider), 'onEvent', { name: 'bob' })).toBe('hello bob');
  });

  test('an export that comes through another file counts', () => {
    const folder = aProject({ 'user.ts': "export * from './real';", 'real.ts': ANSWER });

    expect(run(stagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', { name: 'bob' })).toBe('hello bob');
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

    expect(run(stagedFolder(provider), 'handler', {})).toBe('test:select 1!');
  });

  test("traces in the log name the author's files, by a map that holds nothing else", () => {
    const folder = aProject({
      'package.json': '{}',
      'lib/user.ts':
        "import { check } from './check';\nimport { other } from 'other';\n\nexport const handler = async () => {\n  try {\n    check(other());\n  } catch (error) {\n    return (error as Error).stack;\n  }\n};",
      'lib/check.ts':
        'interface Long { name: string }\n\nexport function check(name: string): void {\n  if (name) throw new Error(name);\n}',
      'lib/node_modules/other/index.js': "exports.other = () => 'bob';",
    });
    const staged = stagedFolder(fromEntry(path.join(folder, 'lib/user')));

    const stack = String(run(staged, 'handler', {}));

    expect(stack).toContain('index.js:');
    expect(withSources(stack)).toMatch(
      /^Error: bob\n +at check \(lib\/check\.ts:4:\d+\)\n +at (?:\w+\.)?handler \(lib\/user\.ts:6:\d+\)\n/,
    );
    expect(JSON.parse(fs.readFileSync(path.join(staged, 'index.js.map'), 'utf8')).sources.sort()).toEqual([
      'lib/check.ts',
      'lib/user.ts',
    ]);
  });

  test('a whole source map lies beside the bundle if it is asked for', () => {
    const folder = aProject({ 'user.ts': ANSWER });
    const provider = fromEntry(path.join(folder, 'user'), { sourceMap: true });

    expect(fs.readdirSync(stagedFolder(provider)).sort()).toEqual(['index.js', 'index.js.map']);
    expect(fs.readFileSync(path.join(stagedFolder(provider), 'index.js.map'), 'utf8')).not.toContain(folder);
  });

  test("this package's runtime is found even if only the constructs' project has it", () => {
    const folder = aFolder({
      'user.ts':
        "import * as runtime from 'cdk-custom-resource-kit/runtime';\nexport const handler = async () => typeof runtime;",
    });
    fs.mkdirSync(path.join(folder, 'node_modules'));
    fs.symlinkSync(path.join(ROOT, 'node_modules', 'esbuild'), path.join(folder, 'node_modules', 'esbuild'));

    expect(run(stagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', {})).toBe('object');
  });

  test('syntax that the runtime does not know is translated', () => {
    const folder = aProject({
      'user.ts': 'export const handler = async () => { using x = { [Symbol.dispose]() {} }; return typeof x; };',
    });
    const provider = fromEntry(path.join(folder, 'user'), {}, { runtime: lambda.Runtime.NODEJS_20_X });

    expect(bundleOf(provider)).not.toMatch(/\busing /);
    expect(run(stagedFolder(provider), 'handler', {})).toBe('object');
  });

  test('a missing file is an error', () => {
    const folder = aProject({});

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry must be a file, got ${folder}/user, and none with .ts, .mts, .cts, .tsx, .js, .mjs, .cjs, .jsx either; correct the path`,
    );
  });

  test('a missing export is an error', () => {
    const folder = aProject({ 'user.ts': 'export const main = async () => {};' });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry ${folder}/user.ts must export "handler", got no such export; export it or name another as exportName`,
    );
  });

  test('a missing export of a CommonJS file is an error, too', () => {
    const folder = aProject({ 'user.js': 'exports.hander = async () => {};' });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry ${folder}/user.js must export "handler" as a function, got undefined; make it with defineHandler, or name another export as exportName`,
    );
  });

  test('what defineHandler refuses is an error before it is deployed', () => {
    const folder = aProject({
      'user.js': `
        const { defineHandler } = require('cdk-custom-resource-kit/runtime');
        exports.handler = defineHandler({ create: async () => {}, update: async () => {} });`,
    });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry ${folder}/user.js must load, got defineHandler: delete must be a function, got undefined`,
    );
  });

  test('what defineHandler warns of is a warning before it is deployed', () => {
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
    ).toEqual([expect.stringMatching(/^defineHandler: .* no read.*\[ack: cdk-custom-resource-kit:handler\]$/)]);
  });

  test('a handler with a poll is an error where nobody would ask it', () => {
    const folder = aProject({
      'user.js': `
        const { defineHandler } = require('cdk-custom-resource-kit/runtime');
        exports.handler = defineHandler({ create: async () => ({ pending: 1 }), poll: async () => {}, update: async () => {}, delete: async () => {} });`,
    });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry ${folder}/user.js must have a provider with totalTimeout, since it has a poll, got none; pass the time that the whole work may take`,
    );
    expect(() => fromEntry(path.join(folder, 'user'), {}, { totalTimeout: Duration.minutes(30) })).not.toThrow();
  });

  test('whatever else a handler does when it is loaded, it does in Lambda only', () => {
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

  test('an export name that is none is an error', () => {
    const folder = aProject({ 'user.ts': ANSWER });

    expect(messageOf(() => fromEntry(path.join(folder, 'user'), { exportName: 'index.handler' }))).toBe(
      'Stack/Provider: exportName must be the name of an export, got "index.handler"; for example "handler"',
    );
  });

  test('source that does not parse is an error with the place', () => {
    const folder = aProject({ 'user.ts': 'export const handler = async () => {' });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry ${folder}/user.ts must bundle; correct the source, got:\nuser.ts:1:36: Unexpected end of file`,
    );
  });

  test('a package that is not installed is an error with what to do', () => {
    const folder = aProject({ 'user.ts': `import 'no-such-package';\n${ANSWER}` });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      `Stack/Provider: handler entry ${folder}/user.ts must bundle; install what is missing, or name it in externalModules if a layer has it, got:\nuser.ts:1:7: Could not resolve "no-such-package"`,
    );
  });

  test('the CDK in the bundle is an error with the chain of imports', () => {
    const folder = aProject({
      'user.ts': `import { TABLE } from './shared';\n${ANSWER}\nconsole.log(TABLE);`,
      'shared.ts': "import { Construct } from 'constructs';\nexport const TABLE = Construct.name;",
    });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
      'Stack/Provider: handler must not import the CDK, got user.ts → shared.ts → constructs; keep constructs out of the files that the handler imports, ' +
        'and import of this package only cdk-custom-resource-kit/runtime and cdk-custom-resource-kit/contract',
    );
  });

  test('of packages that import the CDK, the chain has the names', () => {
    const folder = aFolder({
      'user.ts': "import { defineHandler } from '@acme/kit';\nexport const handler = defineHandler({});",
      'node_modules/@acme/kit/index.js': "exports.defineHandler = require('./lib/handler');",
      'node_modules/@acme/kit/lib/handler.js': "module.exports = require('aws-cdk-lib/aws-lambda').Function;",
    });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toContain(
      'handler must not import the CDK, got user.ts → @acme/kit → aws-cdk-lib/aws-lambda; ',
    );
  });

  test('types of the CDK are no import', () => {
    const folder = aProject({ 'user.ts': `import { Stack } from 'aws-cdk-lib';\nexport type Of = Stack;\n${ANSWER}` });

    expect(() => fromEntry(path.join(folder, 'user'))).not.toThrow();
  });

  test('without esbuild there is an error with the command that installs it', () => {
    const [folder, elsewhere] = [aFolder({ 'user.ts': ANSWER }), aFolder({})];
    const cwd = jest.spyOn(process, 'cwd').mockReturnValue(elsewhere);
    try {
      expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toBe(
        `Stack/Provider: esbuild must be installed to bundle ${folder}/user.ts, got none from there or from ${elsewhere}; run: npm install --save-dev esbuild`,
      );
    } finally {
      cwd.mockRestore();
    }
  });

  test('esbuild of the working directory serves entries outside of it', () => {
    const folder = aFolder({ 'user.ts': ANSWER });

    expect(run(stagedFolder(fromEntry(path.join(folder, 'user'))), 'handler', { name: 'bob' })).toBe('hello bob');
  });

  test.each(['index.py', 'main.go', 'Handler.java'])('the entry %s leads to RelayProvider', (name) => {
    const entry = path.join(aFolder({ [name]: '' }), name);

    expect(messageOf(() => fromEntry(entry))).toBe(
      `Stack/Provider: handler entry must be JavaScript or TypeScript, got ${entry}; ` +
        'make a lambda.Function of it and give that to a RelayProvider',
    );
  });

  test('a runtime of another language is an error', () => {
    const folder = aProject({ 'user.ts': ANSWER });

    expect(messageOf(() => fromEntry(path.join(folder, 'user'), {}, { runtime: lambda.Runtime.PYTHON_3_13 }))).toBe(
      'Stack/Provider: runtime must be a Node.js runtime for a handler from an entry, got python3.13; make a lambda.Function of it and give that to a RelayProvider',
    );
  });

  test('a Node.js that is too old is an error', () => {
    const folder = aProject({ 'user.ts': ANSWER });

    expect(messageOf(() => fromEntry(path.join(folder, 'user'), {}, { runtime: lambda.Runtime.NODEJS_18_X }))).toBe(
      'Stack/Provider: runtime must be nodejs20.x or newer, got nodejs18.x; leave it out to get the newest',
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
  // The names that ES modules often give themselves.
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
      const folder = stagedFolder(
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

  test('what a handler defines of import.meta counts', () => {
    const folder = aProject({
      'user.mjs': 'export const handler = async () => [import.meta.env.STAGE, typeof import.meta.url];',
    });
    const provider = fromEntry(path.join(folder, 'user'), { define: { 'import.meta.env.STAGE': '"test"' } });

    expect(run(stagedFolder(provider), 'handler', {})).toEqual(['test', 'string']);
  });

  test('what defineHandler refuses is an error all the same', () => {
    const folder = aProject({
      'user.mjs': `
        import { createRequire } from 'node:module';
        import { defineHandler } from 'cdk-custom-resource-kit/runtime';
        const { platform } = createRequire(import.meta.url)('node:os');
        export const handler = defineHandler({ create: async () => platform(), update: async () => {} });`,
    });

    expect(messageOf(() => fromEntry(path.join(folder, 'user')))).toContain('user.mjs must load, got defineHandler: ');
  });
});

describe('externalModules', () => {
  function importing(code: string): string {
    return path.join(aProject({ 'user.ts': `${code}\n${ANSWER}` }), 'user');
  }

  test('the AWS SDK of the runtime and the modules of Node.js may stay imports', () => {
    const provider = fromEntry(
      importing("import { S3 } from '@aws-sdk/client-s3';\nimport 'node:fs';\nimport 'path';\nconsole.log(S3);"),
      { externalModules: ['@aws-sdk/*'] },
    );

    expect(bundleOf(provider)).toContain('require("@aws-sdk/client-s3")');
  });

  test('a static import that neither the runtime nor a layer has is an error', () => {
    expect(
      messageOf(() => fromEntry(importing("import pg from 'pg';\nconsole.log(pg);"), { externalModules: ['pg'] })),
    ).toBe(
      'Stack/Provider: external module "pg" must be in the runtime or in a layer, got neither; bundle it (leave it out of externalModules) or pass the layer',
    );
  });

  test('one that is only loaded when it is there draws a warning', () => {
    const provider = fromEntry(importing("try { require('pg-native'); } catch {}"), { externalModules: ['pg-*'] });

    Annotations.fromStack(Stack.of(provider)).hasWarning(
      '/Stack/Provider',
      Match.stringLikeRegexp('external module "pg-native" must be in the runtime or in a layer'),
    );
  });

  test("what is loaded only if it is there, and not declared, is nobody's business", () => {
    const provider = fromEntry(
      importing(
        "export const sdk = async () => { try { return await import('aws-sdk-2'); } catch { return undefined; } };",
      ),
      { externalModules: ['@aws-sdk/*'] },
    );

    Annotations.fromStack(Stack.of(provider)).hasNoWarning('*', Match.anyValue());
  });

  test('layers may have anything', () => {
    const stack = aStack();
    const layers = [
      lambda.LayerVersion.fromLayerVersionArn(stack, 'Layer', 'arn:aws:lambda:us-east-1:123456789012:layer:l:1'),
    ];
    const handler = ProviderHandler.fromEntry(importing("import pg from 'pg';\nconsole.log(pg);"), {
      externalModules: ['pg'],
    });

    expect(() => aProviderOf(handler, { layers }, stack)).not.toThrow();
  });
});

describe('fromAsset', () => {
  test('is used as it is, in any language', () => {
    const folder = aFolder({ 'main.py': 'def handler(event, context): pass' });
    const provider = aProviderOf(
      ProviderHandler.fromAsset(folder, 'main.handler', { runtime: lambda.Runtime.PYTHON_3_13 }),
    );

    expect(theOne(Stack.of(provider), 'AWS::Lambda::Function', /^Provider/)[1]).toMatchObject({
      Handler: 'main.handler',
      Runtime: 'python3.13',
    });
    expect(fs.readdirSync(stagedFolder(provider))).toEqual(['main.py']);
  });

  test('the runtime may come from the provider, or from both if it is the same', () => {
    const folder = aFolder({ 'main.py': '' });
    const runtime = lambda.Runtime.PYTHON_3_13;

    expect(() => aProviderOf(ProviderHandler.fromAsset(folder, 'main.handler'), { runtime })).not.toThrow();
    expect(() =>
      aProviderOf(ProviderHandler.fromAsset(folder, 'main.handler', { runtime }), { runtime }),
    ).not.toThrow();
    expect(
      messageOf(() =>
        aProviderOf(ProviderHandler.fromAsset(folder, 'main.handler', { runtime }), {
          runtime: lambda.Runtime.NODEJS_22_X,
        }),
      ),
    ).toBe("Stack/Provider: runtime must be the handler's (python3.13), got nodejs22.x; give one of them");
  });

  test('the hash depends on names and contents, not on the folder', () => {
    const hashOf = (files: Record<string, string>) =>
      aProviderOf(ProviderHandler.fromAsset(aFolder(files), 'index.handler')).handlerHash;

    expect(hashOf({ 'index.js': 'a' })).toBe(hashOf({ 'index.js': 'a' }));
    expect(hashOf({ 'index.js': 'a' })).not.toBe(hashOf({ 'index.js': 'b' }));
    expect(hashOf({ 'index.js': 'a' })).not.toBe(hashOf({ 'index.mjs': 'a' }));
  });

  test.each([
    ['index.handler', 'index.py'],
    ['com.example.Users::handle', '"com.example.Users::handle"'],
    ['bootstrap', '"bootstrap"'],
  ])('without a runtime the handler %s is an error', (handler, got) => {
    expect(messageOf(() => aProviderOf(ProviderHandler.fromAsset(aFolder({ 'index.py': '' }), handler)))).toBe(
      `Stack/Provider: runtime must be given for a handler that is not in Node.js, got none for ${got}; make a lambda.Function of it and give that to a RelayProvider, or pass the runtime if it answers CloudFormation by itself`,
    );
  });

  test('a missing folder is an error', () => {
    const folder = path.join(aFolder({}), 'dist');

    expect(messageOf(() => aProviderOf(ProviderHandler.fromAsset(folder, 'index.handler')))).toBe(
      `Stack/Provider: handler asset must be a folder or an archive, got nothing at ${folder}; build it first`,
    );
  });

  test.each([
    [{}, 'no files'],
    [{ 'index.ts': '' }, 'index.ts'],
    [{ a: '', b: '', c: '', d: '', e: '', f: '', g: '' }, 'a, b, c, d, e and 2 more'],
  ])('a folder without the file of the handler is an error: %j', (files, got) => {
    const folder = aFolder(files);

    expect(messageOf(() => aProviderOf(ProviderHandler.fromAsset(folder, 'index.handler')))).toBe(
      `Stack/Provider: handler asset must hold index.js or index.mjs or index.cjs for handler "index.handler", got ${got} in ${folder}; build it first, or name the file that is there`,
    );
  });

  test('a source file is an error', () => {
    const file = path.join(aFolder({ 'user.ts': ANSWER }), 'user.ts');

    expect(messageOf(() => aProviderOf(ProviderHandler.fromAsset(file, 'user.handler')))).toBe(
      `Stack/Provider: handler asset must be a folder or an archive, got the file ${file}; use ProviderHandler.fromEntry for it, or name its folder`,
    );
  });

  test.each(['handler', '.handler', 'index.', 'index.js'])('the handler %j is an error', (handler) => {
    expect(messageOf(() => aProviderOf(ProviderHandler.fromAsset(aFolder({}), handler)))).toBe(
      `Stack/Provider: handler must be <file>.<function>, got ${JSON.stringify(handler)}; for example "index.handler"`,
    );
  });

  test('archives and languages whose handlers name no files are not looked into', () => {
    const folder = aFolder({ 'code.zip': 'not looked into' });

    expect(() => aProviderOf(ProviderHandler.fromAsset(path.join(folder, 'code.zip'), 'index.handler'))).not.toThrow();
    expect(() =>
      aProviderOf(ProviderHandler.fromAsset(folder, 'com.example.Main::handle', { runtime: lambda.Runtime.JAVA_21 })),
    ).not.toThrow();
  });
});

test('a stack that is not deployed needs no bundle, and its hash is the same', () => {
  const folder = aProject({ 'user.ts': ANSWER });
  const handler = ProviderHandler.fromEntry(path.join(folder, 'user'));
  const skipped = new Stack(anApp({ context: { 'aws:cdk:bundling-stacks': [] } }), 'Stack');

  expect(aProviderOf(handler, {}, skipped).handlerHash).toBe(aProviderOf(handler).handlerHash);
});
