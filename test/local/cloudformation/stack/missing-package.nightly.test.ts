/** Which Deletes a rollback skips, in a project that lacks a package that Lambda provides. */
import { LocalCloudFormation } from '../../../../local';
import { writeAssembly } from '../../support/mini-assembly';

const RESPOND = "require('cfn-response').send(event, context, status, {}, 'id')";

/** Loads a client that the repository lacks, for each type of request that a property names. */
const CODE = `exports.handler = (event, context) => {
  const { [event.RequestType]: client, Fails, DelayMs = 0 } = event.ResourceProperties;
  const status = Fails === event.RequestType ? 'FAILED' : 'SUCCESS';
  setTimeout(() => {
    if (client) require('@aws-sdk/client-' + client);
    ${RESPOND};
  }, Number(DelayMs));
};`;

type Thing = Readonly<Record<string, string | number>>;
const NEEDS_SES: Thing = { Create: 'ses', Delete: 'ses' };

let local: LocalCloudFormation;
afterEach(async () => local.close());

function open(things: Readonly<Record<string, Thing>>): void {
  const Properties = { Code: { ZipFile: CODE }, Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 30 };
  const resources = Object.entries(things).map(([id, { DependsOn, ...properties }]) => {
    const ServiceToken = { 'Fn::GetAtt': ['Handler', 'Arn'] };
    return [id, { Type: 'Custom::Thing', DependsOn, Properties: { ServiceToken, ...properties } }];
  });
  const Resources = { Handler: { Type: 'AWS::Lambda::Function', Properties }, ...Object.fromEntries(resources) };
  local = new LocalCloudFormation(writeAssembly({ stacks: { Demo: { template: { Resources } } } }));
}

const listSkipped = () => local.events.filter(({ status }) => status === 'DELETE_SKIPPED');

test('the rollback skips the Delete of a Create that has missed the same package, and names the physical ID', async () => {
  open({ Thing: NEEDS_SES });

  expect(await local.deploy()).toMatchObject({ status: 'ROLLBACK_COMPLETE' });
  const [skipped] = listSkipped();
  expect(skipped?.reason).toBe(
    `here: The Delete of "${skipped?.physicalId}" was skipped, because @aws-sdk/client-ses is not installed locally. ` +
      'Anything that the failed Create created remains.',
  );
});

test('a Create that is about to miss another package is not cancelled, so its Delete is skipped, too', async () => {
  open({ Quick: NEEDS_SES, Slow: { Create: 'sqs', Delete: 'sqs', DelayMs: 1000 } });

  expect(await local.deploy()).toMatchObject({ status: 'ROLLBACK_COMPLETE' });
  expect(listSkipped()).toHaveLength(2);
});

test.each<[string, Record<string, Thing>]>([
  ['has failed for another reason', { Thing: { Fails: 'Create', Delete: 'ses' } }],
  ['has missed another package', { Thing: { Create: 'sqs', Delete: 'ses' } }],
  ['has missed the package, if it fails for another reason', { Thing: { Create: 'ses', Fails: 'Delete' } }],
  ['has succeeded', { Thing: { Delete: 'ses' }, Later: { ...NEEDS_SES, DependsOn: 'Thing' } }],
])('the Delete of a Create that %s is not skipped', async (_, things) => {
  open(things);

  expect(await local.deploy()).toMatchObject({ status: 'ROLLBACK_FAILED' });
  expect(local.events).toContainEqual(expect.objectContaining({ logicalId: 'Thing', status: 'DELETE_FAILED' }));
});

test.each([
  ['destroy', 'DELETE_FAILED'],
  ['rollback', 'ROLLBACK_FAILED'],
] as const)('a later %s skips nothing', async (command, status) => {
  open({ Thing: NEEDS_SES });
  await local.deploy(undefined, { rollback: false });

  expect(await local[command]()).toMatchObject({ status });
  expect(listSkipped()).toEqual([]);
});
