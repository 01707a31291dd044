/** Follows the advice for a handler whose every call creates a new thing, as a certificate authority's does. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, CfnResource, Stack } from 'aws-cdk-lib';
import type { Language } from './mistake';
import { LocalCloudFormation, succeeded, type LambdaHostOptions } from '../../../local';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { aFolder } from '../../src/support';

/** The method that issues a certificate, and whether every change replaces it. */
type Form = 'apply' | 'create' | 'create and replace';

/** With this domain, the stack has another resource, which fails. */
const FAILS = 'fails.example';

const writeTypeScript = (form: Form): string => `
  import { randomUUID } from 'node:crypto';
  import fs from 'node:fs';
  import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  const file = (id) => process.env.THINGS + '/' + id;
  export const handler = defineHandler({
    ${form === 'apply' ? 'apply' : 'create'}({ properties }) {
      const id = randomUUID();
      fs.writeFileSync(file(id), properties.domain);
      return { physicalResourceId: id };
    },
    ${form === 'create and replace' ? "update: 'replace'," : ''}
    read: ({ physicalResourceId: id }) =>
      fs.existsSync(file(id)) ? { properties: { domain: fs.readFileSync(file(id), 'utf8') } } : undefined,
    delete: ({ physicalResourceId: id }) => fs.rmSync(file(id), { force: true }),
  });`;

const writePython = (form: Form): string => `
import os, pathlib, uuid
from custom_resource_kit import Handler, ReadResult, Result
handler = Handler(${form === 'create and replace' ? 'replace_on="all"' : ''})
things = pathlib.Path(os.environ["THINGS"])
@handler.${form === 'apply' ? 'apply' : 'create'}
def issue(request):
    id = str(uuid.uuid4())
    (things / id).write_text(request.properties["domain"])
    return Result(physical_resource_id=id)
@handler.read
def read(request):
    file = things / request.physical_resource_id
    return ReadResult(properties={"domain": file.read_text()}) if file.exists() else None
@handler.delete
def delete(request):
    (things / request.physical_resource_id).unlink(missing_ok=True)
`;

export function testNewThings(language: Language, lambda: LambdaHostOptions = {}): void {
  function synthesize(form: Form, domain: string, neverShared = true) {
    const app = new App();
    const stack = new Stack(app, 'Shop');
    const folder = aFolder(language === 'python' ? { 'a.py': writePython(form) } : { 'a.ts': writeTypeScript(form) });
    const handler =
      language === 'python'
        ? ProviderHandler.fromPython(join(folder, 'a.py'))
        : ProviderHandler.fromEntry(join(folder, 'a.ts'));
    const provider = new ResourceProvider(stack, 'Provider', { handler });
    const properties = { domain };
    const certificate = new TypedCustomResource(stack, 'Certificate', {
      provider,
      resourceType: 'Custom::Cert',
      properties,
      neverShared,
    });
    if (domain === FAILS) new CfnResource(stack, 'Queue', { type: 'AWS::SQS::Queue' }).node.addDependency(certificate);
    return app.synth();
  }

  describe('a handler that always creates a new thing', () => {
    let THINGS: string;
    let cloud: LocalCloudFormation;
    const listDomains = () => readdirSync(THINGS).map((id) => readFileSync(join(THINGS, id), 'utf8'));

    function start(form: Form, neverShared?: boolean): void {
      THINGS = aFolder({});
      const options = { pauseScale: 0.02, lambda: { ...lambda, environment: { THINGS } } };
      cloud = new LocalCloudFormation(synthesize(form, 'a.example', neverShared), {
        ...options,
        failures: ({ logicalId, operation }) =>
          logicalId === 'Queue' && operation === 'Create' ? 'no capacity' : undefined,
      });
    }

    afterEach(async () => cloud.close());

    async function expectNoOrphan(): Promise<void> {
      succeeded(await cloud.deploy('Shop', { assembly: synthesize('create and replace', 'a.example') }));
      const original = readdirSync(THINGS);
      expect(listDomains()).toEqual(['a.example']);

      const assembly = synthesize('create and replace', 'b.example');
      const { status } = await cloud.deploy('Shop', { assembly, forceRollback: true });
      expect([status, readdirSync(THINGS)]).toEqual(['UPDATE_ROLLBACK_COMPLETE', original]);

      succeeded(await cloud.deploy('Shop', { assembly }));
      expect(listDomains()).toEqual(['b.example']);

      succeeded(await cloud.destroy());
      expect(listDomains()).toEqual([]);
    }

    test('with apply is told to make it create, which keeps the deployed thing and orphans none', async () => {
      start('apply', false);
      expect(await cloud.deploy().then(() => 'There is no error.', String)).toContain(
        `make it create, and add read and update: 'replace', or in Python replace_on="all"`,
      );
      succeeded(await cloud.deploy('Shop', { assembly: synthesize('apply', 'a.example') }));
      const deployed = readdirSync(THINGS);

      succeeded(await cloud.deploy('Shop', { assembly: synthesize('create and replace', 'a.example') }));

      expect(readdirSync(THINGS)).toEqual(deployed);
      await expectNoOrphan();
    });

    test.each([
      ['cdk rollback', true],
      ['deploying the old app', language === 'typescript'],
    ])('after a replacement without rollback, %s keeps the original: %s', async (way, isKept) => {
      start('create and replace');
      succeeded(await cloud.deploy());
      const [original] = readdirSync(THINGS);
      const deploy = async (domain: string) =>
        cloud.deploy('Shop', { assembly: synthesize('create and replace', domain), rollback: false });
      expect((await deploy(FAILS)).status).toBe('UPDATE_FAILED');

      await (way === 'cdk rollback' ? cloud.rollback() : deploy('a.example'));

      expect([listDomains(), readdirSync(THINGS)[0] === original]).toEqual([['a.example'], isKept]);
    });

    // In TypeScript, the types and synthesis reject such a handler, and offer only a function or 'replace'.
    if (language !== 'python') return;

    test('without update is told to replace on every change, which orphans nothing', async () => {
      start('create');

      const { reason } = await cloud.deploy();

      expect(reason).toContain(
        'The handler has no update function. Register @handler.update. If every change needs a new thing, pass ' +
          'replace_on="all" to Handler, and omit update.',
      );
      expect(reason).not.toContain('apply');
      await expectNoOrphan();
    });
  });
}
