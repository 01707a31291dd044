/** Which resources get the error `mayTakeOver`. emulators/ministack/may-take-over.e2e.ts follows each remedy. */
import * as path from 'node:path';
import { CfnParameter, NestedStack, RemovalPolicies, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import * as kit from '../../../src';
import { RENAME_GUARD_TYPE } from '../../../src/wire/rename-guard';
import { acknowledge } from '../../support/acknowledge';
import { aFolder, anApp, aProject, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

type Declare = (stack: Stack) => unknown;

function synth(declare: Declare) {
  const app = anApp();
  declare(new Stack(app, 'Shop'));

  const { messages, template } = app.synth().getStackByName('Shop');
  const errors = messages.filter(({ level }) => level === 'error').map(({ entry }) => String(entry.data));
  return { errors, template, isGuarded: JSON.stringify(template).includes(RENAME_GUARD_TYPE) };
}

const anErrorWith = (words: string) => [expect.stringMatching(new RegExp(`${words}.*:mayTakeOver`))];

describe('a call', () => {
  const ROW = { TableName: 'tenants', Item: { id: { S: 'blue' } } };
  const putItem = (more: object = {}) => ({ service: 'DynamoDB', action: 'putItem', parameters: { ...ROW, ...more } });
  const DELETE_ITEM = { service: 'DynamoDB', action: 'deleteItem', parameters: { TableName: 't', Key: ROW.Item } };

  const row =
    (props: kit.AwsCallProps = {}): Declare =>
    (stack) =>
      new kit.AwsCall(stack, 'Call', {
        identity: [],
        onUpdate: putItem(),
        onDelete: DELETE_ITEM,
        resources: ['*'],
        ...props,
      });

  const withCondition = (ConditionExpression: string): Declare => {
    const ExpressionAttributeNames = { '#key': 'id', '#plan': 'plan', '#token': 'token' };
    const ExpressionAttributeValues = { ':plan': { S: 'small' }, ':token': { S: kit.AwsCall.IDEMPOTENCY_TOKEN } };
    return row({ onCreate: putItem({ ConditionExpression, ExpressionAttributeNames, ExpressionAttributeValues }) });
  };

  /** @param actions the service, the creation and the deletion */
  const pair = (actions: string, more: Partial<kit.AwsChangeCall> = {}): Declare => {
    const [service = '', creation = '', deletion = ''] = actions.split(' ');
    const parameters = service === 'S3' ? { Bucket: 'shop', Key: 'key' } : {};
    const onCreate = { service, action: creation, ...more, parameters: { ...parameters, ...more.parameters } };
    return row({ onCreate, onUpdate: undefined, onDelete: { service, action: deletion, parameters } });
  };
  const fromResponse = { physicalResourceId: PhysicalResourceId.fromResponse('Arn') };

  test.each<[string, Declare]>([
    ['is retained', row({ removalPolicy: RemovalPolicy.RETAIN })],
    ['is retained by its stack', (stack) => (row()(stack), RemovalPolicies.of(stack).retain())],
    ['declares neverShared', row({ neverShared: true })],
    ['declares overwrite', row({ overwrite: true })],
    ['is migrated', row({ migratedFromAwsCustomResource: true })],
    ['has no creation', row({ onUpdate: undefined })],
    ['has no onDelete', row({ onDelete: undefined })],
    ['only reads in onDelete', row({ onDelete: { ...DELETE_ITEM, action: 'getItem' } })],
    ['puts an object only if there is none', pair('S3 putObject deleteObject', { parameters: { IfNoneMatch: '*' } })],
    ['puts a parameter without Overwrite', pair('SSM putParameter deleteParameter')],
    ['has Overwrite: false', pair('SSM put_parameter delete_parameter', { parameters: { Overwrite: false } })],
    ['creates a user', pair('CognitoIdentityServiceProvider adminCreateUser adminDeleteUser')],
    ["creates another service's cluster than ECS's", pair('EKS createCluster deleteCluster')],
    ['creates an organization', pair('Organizations createOrganization deleteOrganization')],
  ])('that %s gets no error', (_, declare) => {
    expect(synth(declare).errors).toEqual([]);
  });

  test.each([
    ['attribute_not_exists(id)', 0],
    ['( attribute_not_exists ( #key ) )', 0],
    ['attribute_not_exists(plan) AND attribute_not_exists(id)', 0],
    ['attribute_not_exists(#key) OR #token = :token', 0],
    ['#token=:token or attribute_not_exists(#key)', 0],
    ['attribute_not_exists(#plan)', 1],
    ['attribute_not_exists(id.part)', 1],
    ['attribute_exists(id)', 1],
    ['NOT attribute_not_exists(id)', 1],
    ['attribute_not_exists(id) OR #plan = :plan', 1],
    ['attribute_not_exists(id) OR #token <> :token', 1],
    ['attribute_not_exists(id) OR #token <= :token', 1],
    ['attribute_not_exists(id) OR #token = :token OR #plan = :plan', 1],
  ])('with the condition %s gets %d errors', (condition, count) => {
    expect(synth(withCondition(condition)).errors).toHaveLength(count);
  });

  test.each<[string, string, Declare]>([
    ['is retained except on creation', 'Keep', row({ removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE })],
    ['is in a nested stack', 'Keep', (stack) => row()(new NestedStack(stack, 'Nested'))],
    ['puts a row in onCreate', 'Send onCreate with the ConditionExpression', row({ onCreate: putItem() })],
    ['puts an object', 'with IfNoneMatch', pair('S3 putObject deleteObject')],
    [
      'overwrites a parameter',
      'without Overwrite',
      pair('SSM putParameter deleteParameter', { parameters: { Overwrite: true } }),
    ],
    [
      'may overwrite a parameter',
      'without Overwrite',
      (stack) => {
        const parameters = { Overwrite: new CfnParameter(stack, 'Overwrite').valueAsString };
        pair('SSM putParameter deleteParameter', { parameters })(stack);
      },
    ],
    [
      'ignores that the thing exists',
      'Send onCreate without ignoreErrorCodesMatching',
      pair('Athena createWorkGroup deleteWorkGroup', { ignoreErrorCodesMatching: 'InvalidRequestException' }),
    ],
    [
      'ignores that its condition fails',
      'Send onCreate without ignoreErrorCodesMatching',
      pair('S3 putObject deleteObject', { parameters: { IfNoneMatch: '*' }, ignoreErrorCodesMatching: '.*' }),
    ],
    [
      'restores a parameter',
      'set overwrite',
      pair('SSM putParameter putParameter', { parameters: { Overwrite: true } }),
    ],
    [
      'changes a setting',
      'that thing. If no other stack.*set overwrite',
      pair('SSM updateServiceSetting resetServiceSetting'),
    ],
    [
      'reads its ID from the response',
      'set neverShared',
      pair('ACM requestCertificate deleteCertificate', fromResponse),
    ],
    [
      'may get the ID of an existing thing',
      'that thing. If no other stack',
      pair('Glacier createVault deleteVault', fromResponse),
    ],
  ])('that %s is told: %s', (_, remedy, declare) => {
    expect(synth(declare).errors).toEqual(anErrorWith(remedy));
  });

  test.each([
    'SQS createQueue deleteQueue',
    'ELBv2 create_target_group delete_target_group',
    'elb CreateLoadBalancerCommand deleteLoadBalancer',
    'AutoScaling createOrUpdateTags deleteTags',
    'Redshift createTags deleteTags',
    'Iot createThingGroup deleteThingGroup',
    'SSOAdmin createAccountAssignment deleteAccountAssignment',
    'ElasticBeanstalk createStorageLocation deleteApplication',
    'ServiceCatalog createPortfolioShare deletePortfolioShare',
    'VerifiedPermissions createPolicyStoreAlias deletePolicyStoreAlias',
  ])('gets the error if its Create accepts an existing thing: %s', (actions) => {
    expect(synth(pair(actions)).errors).toEqual(anErrorWith('set overwrite'));
  });

  test("gets the error for an authorization in Route 53, in boto3's spelling", () => {
    const parameters = { HostedZoneId: 'Z1', VPC: { VPCId: 'vpc-1' } };
    const [onUpdate, onDelete] = ['create', 'delete'].map((verb) => ({
      service: 'route53',
      action: `${verb}_vpc_association_authorization`,
      parameters,
    }));

    expect(synth(row({ onUpdate, onDelete })).errors).toEqual(anErrorWith('set overwrite'));
  });

  test('for a row is told what it can lose, and to keep onUpdate', () => {
    expect(synth(row()).errors).toEqual([
      'onUpdate (PutItem) may take over a thing that already exists. A rollback, or a move to another stack, would ' +
        'then delete that thing. Keep onUpdate, and add an onCreate that sends the same call with the ' +
        'ConditionExpression "attribute_not_exists(#key) OR #token = :token". #key is a key of the row, and :token is ' +
        'AwsCall.IDEMPOTENCY_TOKEN, as docs/ready-made/aws-call.md shows. ' +
        'To deploy it as it is, call acknowledgeWarning("cdk-custom-resource-kit:mayTakeOver") on the Annotations of ' +
        'this construct or its stack.',
    ]);
  });

  test('has the same template with overwrite, including its guard', () => {
    expect(synth(row({ overwrite: true }))).toEqual({ errors: [], template: synth(row()).template, isGuarded: true });
  });

  test('that creates its thing is still guarded', () => {
    expect(synth(pair('EKS createCluster deleteCluster')).isGuarded).toBe(true);
  });
});

describe('the resource of a handler', () => {
  const add =
    (handler: kit.ProviderHandler, props: Partial<kit.TypedCustomResourceProps> = {}): Declare =>
    (stack) => {
      const provider = new kit.ResourceProvider(stack, 'Provider', { handler });
      new kit.TypedCustomResource(stack, 'Thing', { provider, resourceType: 'Custom::Thing', ...props });
    };

  const inNode = (call: string): kit.ProviderHandler => {
    const code = `import * as kit from 'cdk-custom-resource-kit/runtime'; const f = () => {};
      export const handler = kit.${call};`;
    return kit.ProviderHandler.fromEntry(path.join(aProject({ 'main.js': code }), 'main.js'));
  };
  const inPython = (code: string, options = {}, others = {}): kit.ProviderHandler =>
    kit.ProviderHandler.fromPython(path.join(aFolder({ 'index.py': code, ...others }), 'index.py'), options);
  const define = (form: string, ...methods: string[]): string =>
    [`handler = ${form}()`, ...methods.map((name) => `@handler.${name}\ndef ${name}(request): pass`)].join('\n');

  const WRAPPER = 'import things\ndef handler(event, context): return things.handler(event, context)';
  const beside = (form: string) => ({ 'things.py': define(form, 'apply', 'delete') });

  const deleting = inNode('defineHandler({ apply: f, delete: f })');

  test.each<[string, Declare]>([
    ['is retained', add(deleting, { removalPolicy: RemovalPolicy.RETAIN })],
    ['declares neverShared', add(deleting, { neverShared: true })],
    ['has neverShared in its handler', add(inNode('defineHandler({ neverShared: true, apply: f, delete: f })'))],
    ['has no delete', add(inNode('defineHandler({ apply: f })'))],
    ['is named', add(inNode("defineNamedHandler({ replaceOn: ['name'], find: f, apply: f, delete: f })"))],
    ['is prebuilt', add(kit.ProviderHandler.fromAsset(aFolder({ 'index.js': '' }), 'index.handler'))],
    ['is named, in Python', add(inPython(define('NamedHandler', 'find', 'apply', 'delete')))],
    ['has delete only in a comment', add(inPython(`${define('Handler', 'apply')}\n# @handler.delete`))],
    ['has only delete_unknown', add(inPython(define('Handler', 'apply', 'delete_unknown')))],
    ['comes from a package, in Python', add(inPython('from things import handler'))],
    ['is named and wrapped, in Python', add(inPython(WRAPPER, {}, beside('NamedHandler')))],
    [
      'is named and wrapped, beside a Handler that nothing imports',
      add(inPython(WRAPPER, {}, { ...beside('NamedHandler'), 'legacy.py': define('Handler', 'apply', 'delete') })),
    ],
    ['has no delete, unlike its neighbour', add(inPython(define('Handler', 'apply'), {}, beside('Handler')))],
  ])('that %s gets no error', (_, declare) => {
    expect(synth(declare).errors).toEqual([]);
  });

  test.each<[string, string, kit.ProviderHandler]>([
    ['apply', 'write a named handler', deleting],
    ['create', 'create must fail', inNode('defineHandler({ create: f, update: f, delete: f })')],
    ['apply in Python', 'write a named handler', inPython(define('Handler', 'apply', 'delete'))],
    ['create in Python', 'create must fail', inPython(define('kit.Handler', 'create', 'update', 'delete'))],
    [
      'declared outputs in Python',
      'write a named handler',
      inPython(
        define('Handler', 'apply', 'delete').replace('= Handler()', ': Handler[A, B] = Handler(\n A,\n outputs=B,\n)'),
      ),
    ],
    ['a wrapper in Python', 'write a named handler', inPython(WRAPPER, {}, beside('Handler'))],
    ['an import in Python', 'write a named handler', inPython('from things import handler', {}, beside('Handler'))],
    [
      'a package in Python, whose methods are in another module',
      'write a named handler',
      inPython(
        WRAPPER,
        {},
        {
          'things/__init__.py': 'from .methods import handler',
          'things/methods.py': define('Handler', 'apply', 'delete').replace(/.*/, 'from .base import handler'),
          'things/base.py': define('Handler'),
        },
      ),
    ],
    [
      'a BOM and CRLF',
      'write a named handler',
      inPython(`\uFEFF${define('Handler', 'apply', 'delete').replaceAll('\n', '\r\n')}`),
    ],
    [
      'another name',
      'write a named handler',
      inPython(define('Handler', 'apply', 'delete').replaceAll('handler', 'serve'), { handlerName: 'serve' }),
    ],
  ])('with %s is told: %s', (_, remedy, handler) => {
    expect(synth(add(handler)).errors).toEqual(anErrorWith(remedy));
  });

  test('keeps its guard if the error is acknowledged', () => {
    const acknowledged = synth((stack) => {
      add(deleting)(stack);
      acknowledge(stack.node.findChild('Thing'), 'mayTakeOver');
    });

    expect(acknowledged).toMatchObject({ errors: [], isGuarded: true });
  });
});
