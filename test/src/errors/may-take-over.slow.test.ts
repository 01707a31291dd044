/** Which resources get the error `mayTakeOver`. emulators/ministack/may-take-over.e2e.ts follows each remedy. */
import * as path from 'node:path';
import {
  App,
  CfnCustomResource,
  CfnParameter,
  CfnResource,
  CustomResource,
  NestedStack,
  RemovalPolicies,
  RemovalPolicy,
  Stack,
} from 'aws-cdk-lib';
import { PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import * as z from 'zod';
import * as kit from '../../../src';
import { defineResource } from '../../../src/contract';
import { defineConstruct } from '../../../src/typed';
import { RENAME_GUARD_TYPE } from '../../../src/wire/rename-guard';
import { acknowledge } from '../../support/acknowledge';
import { aFolder, anApp, aProject, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

type Declare = (stack: Stack) => unknown;

function synth(declare: Declare) {
  const app = anApp();
  declare(new Stack(app, 'Shop'));

  const { messages, template } = app.synth().getStackByName('Shop');
  const list = (wanted: string) =>
    messages.filter(({ level }) => level === wanted).map(({ entry }) => String(entry.data));
  const paths = messages.filter(({ level }) => level === 'error').map(({ id }) => id);
  return {
    errors: list('error'),
    warnings: list('warning'),
    paths,
    template,
    isGuarded: JSON.stringify(template).includes(RENAME_GUARD_TYPE),
  };
}

const anErrorWith = (words: string) => [expect.stringMatching(new RegExp(`${words}.*:mayTakeOver`))];

const listOffers = ({ errors }: { errors: string[] }) => errors.join().match(/(?<=declare )\w+/g) ?? [];

const CONTRADICTIONS = [
  ['failsIfExists', 'neverShared'],
  ['failsIfExists', 'overwrite'],
  ['neverShared', 'overwrite'],
] as const;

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
  const withToken = (CreatorRequestId: string) => ({ parameters: { CreatorRequestId } });
  const fromResponse = { physicalResourceId: PhysicalResourceId.fromResponse('Arn') };

  test.each<[string, Declare]>([
    ['is retained', row({ removalPolicy: RemovalPolicy.RETAIN })],
    ['is retained by its stack', (stack) => (row()(stack), RemovalPolicies.of(stack).retain())],
    ['declares neverShared', row({ neverShared: true })],
    ['declares overwrite', row({ overwrite: true })],
    [
      'declares failsIfExists',
      row({ failsIfExists: true, onUpdate: putItem({ ConditionExpression: 'NOT attribute_exists(id)' }) }),
    ],
    [
      'passes the idempotency token',
      pair('Backup createBackupPlan deleteBackupPlan', withToken(kit.AwsCall.IDEMPOTENCY_TOKEN)),
    ],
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
    [
      'is retained except on creation',
      'keep onUpdate',
      row({ removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE }),
    ],
    ['is in a nested stack', 'keep onUpdate', (stack) => row()(new NestedStack(stack, 'Nested'))],
    [
      'puts a row in onCreate',
      'keep onUpdate as it is, and send onCreate with the ConditionExpression',
      row({ onCreate: putItem() }),
    ],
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
      'declares failsIfExists, but ignores that failure',
      'send onCreate without ignoreErrorCodesMatching',
      row({
        failsIfExists: true,
        onCreate: { ...putItem({ ConditionExpression: 'a < b' }), ignoreErrorCodesMatching: '.*' },
      }),
    ],
    ['declares failsIfExists, but has no condition', 'with the ConditionExpression', row({ failsIfExists: true })],
    [
      'has a fixed client token',
      'A fixed CreatorRequestId .* pass AwsCall.IDEMPOTENCY_TOKEN',
      pair('Backup createBackupPlan deleteBackupPlan', withToken('plan')),
    ],
    [
      'has a fixed client token in a structure',
      'A fixed CallerReference',
      pair('CloudFront createPublicKey deletePublicKey', {
        parameters: { PublicKeyConfig: { CallerReference: 'key' } },
      }),
    ],
    [
      'ignores that the thing exists',
      'send onCreate without ignoreErrorCodesMatching',
      pair('Athena createWorkGroup deleteWorkGroup', { ignoreErrorCodesMatching: 'InvalidRequestException' }),
    ],
    [
      'ignores that its condition fails',
      'send onCreate without ignoreErrorCodesMatching',
      pair('S3 putObject deleteObject', { parameters: { IfNoneMatch: '*' }, ignoreErrorCodesMatching: '.*' }),
    ],
  ])('that %s is told: %s', (_, remedy, declare) => {
    expect(synth(declare).errors).toEqual(anErrorWith(remedy));
  });

  test.each<[string, string[], Declare]>([
    ['puts a row', ['overwrite'], row()],
    [
      'has a condition that synthesis cannot follow',
      ['failsIfExists', 'overwrite'],
      withCondition('NOT attribute_exists(id)'),
    ],
    [
      'restores a parameter',
      ['failsIfExists', 'overwrite'],
      pair('SSM putParameter putParameter', { parameters: { Overwrite: true } }),
    ],
    ['changes a setting', ['failsIfExists', 'overwrite'], pair('SSM updateServiceSetting resetServiceSetting')],
    [
      'reads its ID from the response',
      ['failsIfExists', 'neverShared', 'overwrite'],
      pair('ACM requestCertificate deleteCertificate', fromResponse),
    ],
    ['may get the ID of an existing thing', ['overwrite'], pair('Glacier createVault deleteVault', fromResponse)],
    [
      'has a fixed token',
      ['failsIfExists'],
      pair('DataPipeline createPipeline deletePipeline', { ...fromResponse, parameters: { uniqueId: 'a' } }),
    ],
  ])('that %s is offered %j', (_, offers, declare) => {
    expect(listOffers(synth(declare))).toEqual(offers);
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
    'Glue createJob deleteJob',
    'Glue createTrigger deleteTrigger',
    'CloudWatchLogs createDelivery deleteDelivery',
    'OpenSearch createDomain deleteDomain',
    'ES createElasticsearchDomain deleteElasticsearchDomain',
    'Detective createGraph deleteGraph',
    'SecurityLake createDataLake deleteDataLake',
  ])('gets the error if its Create accepts an existing thing: %s', (actions) => {
    expect(synth(pair(actions)).errors).toEqual(anErrorWith('named handler. If it overwrites a setting'));
  });

  test("gets the error for an authorization in Route 53, in boto3's spelling", () => {
    const parameters = { HostedZoneId: 'Z1', VPC: { VPCId: 'vpc-1' } };
    const [onUpdate, onDelete] = ['create', 'delete'].map((verb) => ({
      service: 'route53',
      action: `${verb}_vpc_association_authorization`,
      parameters,
    }));

    expect(synth(row({ onUpdate, onDelete })).errors).toEqual(anErrorWith('named handler. If it overwrites a setting'));
  });

  test('for a row is told what it can lose, and to keep onUpdate', () => {
    expect(synth(row()).errors).toEqual([
      'onUpdate (PutItem) may take over a thing that already exists. A rollback, or a move to another stack, would ' +
        'then delete that thing. What happens if the thing exists? To fail then, keep onUpdate as it is, and add an onCreate that sends the same call with the ' +
        'ConditionExpression "attribute_not_exists(#key) OR #token = :token". #key is a key of the row, and :token is ' +
        'AwsCall.IDEMPOTENCY_TOKEN, as docs/ready-made/aws-call.md shows. If it overwrites a setting, declare overwrite: only for a setting, as a rollback deletes what was there. ' +
        'To deploy it as it is, call acknowledgeWarning("cdk-custom-resource-kit:mayTakeOver") on the Annotations of ' +
        'this construct.',
    ]);
  });

  test.each(['overwrite', 'failsIfExists'])('has the same template with %s, including its guard', (name) => {
    const onUpdate = putItem({ ConditionExpression: 'NOT attribute_exists(id)' });
    const { errors, template, isGuarded } = synth(row({ onUpdate, [name]: true }));

    expect([errors, template, isGuarded]).toEqual([[], synth(row({ onUpdate })).template, true]);
  });

  test.each(CONTRADICTIONS)('cannot declare both %s and %s', (one, other) => {
    expect(() => synth(row({ [one]: true, [other]: true }))).toThrow(`Shop/Call: ${one} and ${other} contradict`);
  });

  test('is warned if onUpdate requires its thing to be absent, until only onCreate has the condition', () => {
    const conditional = putItem({ ConditionExpression: 'attribute_not_exists(id)' });

    expect(synth(row({ onCreate: conditional, onUpdate: conditional })).warnings).toEqual([
      expect.stringMatching(/Put the condition only into onCreate.*:updateCannotSucceed/),
    ]);
    expect(synth(row({ onCreate: conditional })).warnings).toEqual([]);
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

  const inNode = (call: string, before = ''): kit.ProviderHandler => {
    const code = `import * as kit from 'cdk-custom-resource-kit/runtime'; const f = () => {}; ${before}
      export const handler = kit.${call};`;
    return kit.ProviderHandler.fromEntry(path.join(aProject({ 'main.js': code }), 'main.js'));
  };
  const inPython = (code: string, options = {}, others = {}): kit.ProviderHandler =>
    kit.ProviderHandler.fromPython(path.join(aFolder({ 'index.py': code, ...others }), 'index.py'), options);
  const define = (form: string, ...methods: string[]): string =>
    [`handler = ${form}()`, ...methods.map((name) => `@handler.${name}\ndef ${name}(request): pass`)].join('\n');

  const WRAPPER = 'import things\ndef handler(event, context): return things.handler(event, context)';
  const beside = (form: string) => ({ 'things.py': define(form, 'apply', 'delete') });

  const DELETING = 'defineHandler({ apply: f, delete: f })';
  const NAMED = "defineNamedHandler({ replaceOn: ['name'], find: f, apply: f, delete: f })";
  const [deleting, named] = [inNode(DELETING), inNode(NAMED)];
  const creating = inNode('defineHandler({ create: f, update: f, delete: f })');

  const unloaded = (call: string, before = ''): kit.ProviderHandler =>
    inNode(
      call,
      `${before} const routes = { delete: '/things' }; if (process.env.STAGE !== 'prod') throw new Error(routes.delete);`,
    );
  const withContract = (declaration: string, inHandler = ''): kit.ProviderHandler =>
    inNode(
      `defineHandler(contract, { create: f, update: f, delete: f, ${inHandler} })`,
      `import { defineResource } from 'cdk-custom-resource-kit/contract'; import * as z from 'zod/mini';
      const contract = defineResource({ resourceType: 'Custom::Thing', properties: z.object({}), ${declaration} });`,
    );

  test.each<[string, Declare]>([
    ['is retained', add(deleting, { removalPolicy: RemovalPolicy.RETAIN })],
    ['declares neverShared', add(deleting, { neverShared: true })],
    ['has failsIfExists in the contract of its handler', add(withContract('failsIfExists: true'))],
    ['has overwrite in the contract of its handler', add(withContract('overwrite: true'))],
    ['is named, and declares failsIfExists', add(named, { failsIfExists: true })],
    ['does not load, and has no delete', add(unloaded('defineHandler({ apply: f })'))],
    ['does not load, and sends a flag', add(unloaded('defineHandler({ apply: () => f({ delete: false }) })'))],
    ['does not load, and is named', add(unloaded(NAMED))],
    ['does not load, and has neverShared', add(unloaded('defineHandler({ neverShared: true, apply: f, delete: f })'))],
    ['does not load, and declares overwrite', add(unloaded(DELETING), { overwrite: true })],
    ['has neverShared in its handler', add(inNode('defineHandler({ neverShared: true, apply: f, delete: f })'))],
    ['has no delete', add(inNode('defineHandler({ apply: f })'))],
    ['is named', add(named)],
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
    ['create', 'declare failsIfExists', creating],
    [
      'a spread, if it does not load',
      "handler's apply",
      unloaded('defineHandler({ apply: f, ...more })', 'const more = { delete: f };'),
    ],
    [
      'a class, if it does not load',
      "handler's apply",
      unloaded('defineHandler(new Thing())', 'class Thing { apply() {} delete = async () => {} }'),
    ],
    [
      'a neighbour with neverShared, if it does not load',
      "handler's apply",
      unloaded(
        DELETING,
        'export const other = () => kit.defineHandler({ neverShared: true, apply: f }); globalThis.other = other;',
      ),
    ],
    [
      'a call of the decorator in Python',
      'write a named handler',
      inPython(`${define('Handler', 'apply')}\nhandler.delete(print)`),
    ],
    ['apply, if it does not load', "handler's apply", unloaded(DELETING)],
    [
      'create, if it does not load',
      "handler's create",
      unloaded('defineHandler({ create: f, update: f, async delete() {} })'),
    ],
    ['apply in Python', 'write a named handler', inPython(define('Handler', 'apply', 'delete'))],
    ['create in Python', 'declare failsIfExists', inPython(define('kit.Handler', 'create', 'update', 'delete'))],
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

  test('is offered a named handler first, overwrite last, and failsIfExists only for create', () => {
    expect(synth(add(creating)).errors).toEqual(
      anErrorWith('exists\\? To fail for a name that is taken, write a named handler'),
    );
    expect(listOffers(synth(add(creating)))).toEqual(['failsIfExists', 'neverShared', 'overwrite']);
    expect(listOffers(synth(add(deleting)))).toEqual(['neverShared', 'overwrite']);
  });

  test.each(['failsIfExists', 'overwrite'])('has the same template with %s, including its guard', (name) => {
    const { errors, template, isGuarded } = synth(add(creating, { [name]: true }));

    expect([errors, template, isGuarded]).toEqual([[], synth(add(creating)).template, true]);
  });

  test.each(['failsIfExists', 'overwrite'])("gets %s from its construct's contract", (name) => {
    const Thing = defineConstruct(
      defineResource({ resourceType: 'Custom::Thing', properties: z.object({}), [name]: true }),
    );
    const { errors, isGuarded } = synth(
      (stack) =>
        new Thing(stack, 'Thing', { provider: new kit.ResourceProvider(stack, 'Provider', { handler: creating }) }),
    );

    expect([errors, isGuarded]).toEqual([[], true]);
  });

  test.each(CONTRADICTIONS)('cannot have both %s and %s, nor can a contract', (one, other) => {
    const both = { [one]: true, [other]: true };
    const message = `${one} and ${other} contradict each other`;

    expect(() => synth(add(creating, both))).toThrow(`Shop/Thing: ${message}`);
    expect(() => defineResource({ resourceType: 'Custom::Thing', properties: z.object({}), ...both })).toThrow(message);
  });

  test.each<[string, Declare]>([
    ['its handler', add(inNode('defineHandler({ neverShared: true, apply: f, delete: f })'), { overwrite: true })],
    ["its handler's contract", add(withContract('overwrite: true'), { failsIfExists: true })],
    ['a contract that contradicts its handler', add(withContract('overwrite: true', 'neverShared: true'))],
  ])('is rejected for another declaration in %s', (_, declare) => {
    expect(() => synth(declare)).toThrow(/Shop\/Thing: \w+ and \w+ contradict each other/);
  });

  test('may contradict one of two handlers that a wrapper chooses from', () => {
    const handler = inNode(
      'defineHandler && ((event, context) => (event.ResourceType === "Custom::Key" ? key : thing)(event, context))',
      `const key = kit.defineHandler({ neverShared: true, apply: f, delete: f }), thing = kit.${DELETING};`,
    );

    expect(synth(add(handler, { overwrite: true })).errors).toEqual([]);
  });

  test('cannot declare overwrite for a named handler, which would ignore it', () => {
    expect(() => synth(add(named, { overwrite: true }))).toThrow('A named handler overwrites nothing');
  });

  test.each<[string, kit.ProviderHandler, object, number]>([
    ['overwrite', deleting, { overwrite: true }, 1],
    ["overwrite in its handler's contract", withContract('overwrite: true'), {}, 1],
    ['neverShared', deleting, { neverShared: true }, 0],
  ])('with %s, gets sameThing beside an equal one, unless it shares nothing', (_, handler, declared, count) => {
    const { errors } = synth((stack) => {
      const props = {
        provider: new kit.ResourceProvider(stack, 'Provider', { handler }),
        resourceType: 'Custom::Thing',
      };
      for (const id of ['One', 'Two']) new kit.TypedCustomResource(stack, id, { ...props, ...declared });
    });

    expect(errors).toEqual(
      Array(count).fill(expect.stringMatching(/declare neverShared instead of overwrite.*:sameThing/)),
    );
  });

  describe("that is aws-cdk-lib's own", () => {
    const plain = (handler: kit.ProviderHandler, declare: (stack: Stack, serviceToken: string) => unknown) =>
      synth((stack) => declare(stack, new kit.ResourceProvider(stack, 'Provider', { handler }).serviceToken));
    const addPlain = (stack: Stack, serviceToken: string, more = {}) =>
      new CustomResource(stack, 'Thing', { serviceToken, resourceType: 'Custom::Thing', ...more });

    test.each<[string, string, (stack: Stack, serviceToken: string) => unknown]>([
      ['a CustomResource', '/Shop/Thing', addPlain],
      ['one in a nested stack', '/Shop/Data/Thing', (stack, token) => addPlain(new NestedStack(stack, 'Data'), token)],
      [
        'one with a property serviceToken',
        '/Shop/Thing',
        (stack, token) => addPlain(stack, token, { properties: { serviceToken: 'a' } }),
      ],
      ['an L1', '/Shop/Thing', (stack, serviceToken) => new CfnCustomResource(stack, 'Thing', { serviceToken })],
      [
        'a CfnResource',
        '/Shop/Thing',
        (stack, ServiceToken) =>
          new CfnResource(stack, 'Thing', { type: 'Custom::Thing', properties: { ServiceToken } }),
      ],
    ])('gets the error as %s, at %s', (_, where, declare) => {
      expect(plain(deleting, declare)).toMatchObject({
        paths: [where],
        errors: anErrorWith('Use a TypedCustomResource'),
      });
    });

    test('gets the error in another stack than its provider', () => {
      const { errors } = synth((stack) => {
        const shared = new Stack(App.of(stack), 'Shared');
        addPlain(stack, new kit.ResourceProvider(shared, 'Provider', { handler: deleting }).serviceToken);
      });

      expect(errors).toEqual(anErrorWith('Use a TypedCustomResource'));
    });

    test.each<[string, number, kit.ProviderHandler, object?]>([
      ['a named handler', 0, named],
      ['RETAIN', 0, deleting, { removalPolicy: RemovalPolicy.RETAIN }],
      ['a contract with failsIfExists', 0, withContract('failsIfExists: true')],
      ['a contract with overwrite, which needs the guard', 1, withContract('overwrite: true')],
    ])('with %s gets %d errors', (_, count, handler, more = undefined) => {
      expect(plain(handler, (stack, token) => addPlain(stack, token, more)).errors).toHaveLength(count);
    });

    test('gets unmaskedProperty for a secret in an override', () => {
      const { errors } = plain(named, (stack, serviceToken) => {
        const password = new CfnParameter(stack, 'Password', { noEcho: true }).valueAsString;
        new CfnCustomResource(stack, 'Thing', { serviceToken }).addPropertyOverride('password', password);
      });

      expect(errors).toEqual([expect.stringContaining(':unmaskedProperty')]);
    });

    test('gets unmaskedProperty for a secret', () => {
      const { errors } = plain(named, (stack, token) => {
        const password = new CfnParameter(stack, 'Password', { noEcho: true }).valueAsString;
        addPlain(stack, token, { properties: { name: 'bob', login: { password } } });
      });

      expect(errors).toEqual([
        expect.stringMatching(/^properties.login contains a secret.*TypedCustomResource.*:unmaskedProperty/),
      ]);
    });
  });
});
