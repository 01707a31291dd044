/** What `check` does to the thing of a dependency whose handler marks it. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { App, CfnResource, CustomResource, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { ProviderHandler, ResourceProvider, Things, TypedCustomResource } from '../../../../../src';
import { acknowledge } from '../../../../support/acknowledge';
import { skipAllBut } from '../../../check/support/run';
import { writeNamedHandler } from '../../support/named-app';
import { runCli, runProcess } from '../../support/run-cli';

const ONLY_SURVEY = Object.keys(skipAllBut() ?? {}).map((rule) => `--skip=${rule}=to save time`);
const RESPOND = `exports.handler = (event, context) => require('cfn-response').send(event, context, 'SUCCESS', {}, 'a');`;

let file: string;
let folder: string;
beforeEach(() => {
  file = writeNamedHandler();
  folder = join(dirname(file), 'notes');
});

interface Variation {
  readonly stackName?: string;
  readonly removalPolicy?: RemovalPolicy;
  readonly adopts?: boolean;
  readonly outputNames?: string;
  /** Whether the checked resource also depends on a resource with the same properties and no marks. */
  readonly hasTwin?: boolean;
}

function synthesize(variation: Variation = {}): string {
  const { stackName = 'Shop', removalPolicy, adopts = false, outputNames, hasTwin = false } = variation;
  const app = new App();
  const stack = new Stack(app, stackName);
  acknowledge(stack, 'mayTakeOver');
  const provider = new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromEntry(file) });
  const properties = { name: 'parent', text: 'new' };
  const parent = new TypedCustomResource(stack, 'Parent', {
    provider,
    resourceType: 'Custom::Note',
    properties,
    removalPolicy,
  });
  if (adopts) Things.of(parent).adopt();
  const resource = parent.node.findAll().find(CfnResource.isCfnResource);
  if (outputNames !== undefined) resource?.addPropertyOverride('OutputNames', outputNames);

  const { functionArn: serviceToken } = new lambda.Function(stack, 'Function', {
    code: lambda.Code.fromInline(RESPOND),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
  });
  const child = new CustomResource(stack, 'Child', { serviceToken });
  child.node.addDependency(parent);
  if (hasTwin) child.node.addDependency(new CustomResource(stack, 'Twin', { serviceToken, properties }));
  return app.synth().directory;
}

const listWords = (app: string) => ['check', app, 'Shop', 'Child', '--env', `FOLDER=${folder}`, ...ONLY_SURVEY];
const deploy = async (app: string) => runCli(['deploy', app, '--env', `FOLDER=${folder}`]);
const interrupt = async (app: string) =>
  runProcess([...listWords(app), '--logs'], { interruptedAfter: 'Calling find' });
const readParent = () => readFileSync(join(folder, 'parent'), 'utf8');
const writeUnmarked = () => writeFileSync(join(folder, 'parent'), '{"text":"precious"}');

jest.setTimeout(120_000);

test.each<[string, () => unknown, Variation]>([
  ["has the mark of the app's stack", async () => deploy(synthesize()), {}],
  ["has another stack's mark", async () => deploy(synthesize({ stackName: 'Other' })), {}],
  ['has no mark', writeUnmarked, {}],
  ['has no mark, and that the app adopts', writeUnmarked, { adopts: true }],
])('an existing thing that %s stays as it is, also after Ctrl+C', async (_, createThing, variation) => {
  await createThing();
  const before = readParent();
  const app = synthesize(variation);

  await runCli(listWords(app));
  await interrupt(app);

  expect(readParent()).toBe(before);
});

test.each([RemovalPolicy.DESTROY, RemovalPolicy.RETAIN])(
  'with %s, a thing that the check has created is deleted, so the app deploys',
  async (removalPolicy) => {
    const app = synthesize({ removalPolicy });

    const { code, stderr } = await runCli(listWords(app));

    expect([code, readdirSync(folder)]).toEqual([0, []]);
    expect(stderr).not.toContain('warning');
    expect(await deploy(app)).toMatchObject({ code: 0 });
  },
);

test('a dependency that declares the ID of an existing thing gets a new one instead', async () => {
  const { code } = await runCli(listWords(synthesize({ outputNames: '#id=17' })));

  expect([code, readdirSync(folder)]).toEqual([0, []]);
});

test('a thing that the check is creating at Ctrl+C is deleted', async () => {
  const { code, stdout } = await interrupt(synthesize());

  expect(stdout).toContain('Creating a thing');
  expect([code, readdirSync(folder)]).toEqual([130, []]);
});

test('a dependency without marks gets no Delete, although one beside it does', async () => {
  const { stderr } = await runCli(listWords(synthesize({ hasTwin: true })));

  expect(stderr).toMatch(/Twin .* got no Delete/);
  expect(readdirSync(folder)).toEqual([]);
});

test('a thing that another owner marks during the check stays, with a warning', async () => {
  const takeOver = `echo '{"mark":"other"}' > "$FOLDER/parent"; exit 127`;

  const { stderr } = await runCli([...listWords(synthesize()), '--observe', takeOver]);

  expect(readParent()).toContain('other');
  expect(stderr).toMatch(/Parent.* was not deleted/);
});
