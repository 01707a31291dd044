import {
  Aws,
  CfnOutput,
  CfnParameter,
  Duration,
  Fn,
  Lazy,
  NestedStack,
  RemovalPolicy,
  SecretValue,
  Size,
  Stack,
  Token,
} from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import * as fc from 'fast-check';
import {
  IResourceProvider,
  OutputType,
  ResourceProvider,
  TypedCustomResource,
  TypedCustomResourceProps,
} from '../../../src';
import { SEED } from '../../support/fuzz';
import {
  anApp,
  aProvider,
  aStack,
  captureMessage,
  removeTemporaryFolders,
  getResources,
  theOne,
  listTypes,
} from '../support';

afterAll(removeTemporaryFolders);

function aResource(stack: Stack, props: Partial<TypedCustomResourceProps> = {}, id = 'User'): TypedCustomResource {
  const provider =
    props.provider ??
    ResourceProvider.fromResourceProviderAttributes(stack, `${id}Provider`, {
      serviceToken: 'arn:aws:lambda:us-east-1:123456789012:function:f',
    });
  return new TypedCustomResource(stack, id, { resourceType: 'Custom::User', ...props, provider });
}

/** The properties in the template, without those that are not the author's. */
function render(properties: Record<string, unknown>, stack = aStack()): Record<string, unknown> {
  aResource(stack, { properties });
  const { ServiceToken, ServiceTimeout, PropertyTypes, ...others } = getResources(stack).User?.Properties ?? {};
  expect(typeof ServiceToken).toBe('string');
  expect(ServiceTimeout).toBe(1860);
  return others;
}

function captureError(properties: Record<string, unknown>): string {
  return captureMessage(() => aResource(aStack(), { properties }));
}

describe('properties', () => {
  test('appear in the template unchanged, including nested keys', () => {
    const properties = {
      ip_permissions: [],
      Detail: {},
      kebab: { 'a-b.c': { d_E: [{ fG: 1 }] } },
      empty: '',
      no: false,
      zero: 0,
      list: [1, 'two', true, []],
    };

    expect(render(properties)).toEqual(properties);
  });

  test('of any JSON value without null appear in the template unchanged', () => {
    const scalar = fc.oneof(
      fc.string({ unit: fc.constantFrom('a', 'é', ' ', '"', '{', '$') }),
      fc.integer(),
      fc.boolean(),
    );
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        { depthSize: 'small' },
        scalar,
        fc.array(tie('value'), { maxLength: 3 }),
        fc.dictionary(fc.stringMatching(/^[a-zA-Z_-]{1,5}$/), tie('value'), { maxKeys: 3 }),
      ),
    }));

    fc.assert(
      fc.property(value, (given) => {
        const properties = { given };

        expect(render(properties)).toEqual(properties);
      }),
      { numRuns: 20, seed: SEED },
    );
  });

  test('that are undefined are omitted, and null becomes a string, because a template cannot contain it', () => {
    expect(render({ a: null, b: undefined, c: { d: [null], e: undefined, f: 'f' } })).toEqual({
      a: 'null',
      c: { d: ['null'], f: 'f' },
    });
  });

  test('can contain tokens: strings, numbers, lists, lazy values and JSON strings', () => {
    const stack = aStack();
    const parameter = new CfnParameter(stack, 'Number', { type: 'Number' });
    const list = new CfnParameter(stack, 'List', { type: 'List<String>' });
    const bucket = new s3.Bucket(stack, 'Bucket');

    const properties = render(
      {
        arn: bucket.bucketArn,
        nested: { number: parameter.valueAsNumber, ids: list.valueAsList, string: `name-${Aws.REGION}` },
        first: [Fn.select(0, list.valueAsList), Fn.join('-', ['a', bucket.bucketName])],
        lazy: Lazy.any({ produce: () => ({ deep_key: [1] }) }),
        json: stack.toJsonString({ name: bucket.bucketName, quote: 'a"b' }),
      },
      stack,
    );

    const [bucketId] = theOne(stack, 'AWS::S3::Bucket');
    expect(properties).toEqual({
      arn: { 'Fn::GetAtt': [bucketId, 'Arn'] },
      nested: {
        number: { Ref: 'Number' },
        ids: { Ref: 'List' },
        string: { 'Fn::Join': ['', ['name-', { Ref: 'AWS::Region' }]] },
      },
      first: [{ 'Fn::Select': [0, { Ref: 'List' }] }, { 'Fn::Join': ['-', ['a', { Ref: bucketId }]] }],
      lazy: { deep_key: [1] },
      json: {
        'Fn::Join': ['', ['{"name":"', { Ref: bucketId }, '","quote":"a\\"b"}']],
      },
    });
  });

  class Settings {}
  const allowed = 'must be a string, number, boolean, list, plain object or token';
  const cyclic: Record<string, unknown> = {};
  cyclic.self = cyclic;
  test.each<[string, unknown, string]>([
    [
      'undefined in a list',
      [undefined],
      `properties.a[0] ${allowed}, but it is undefined. Remove the element from the list.`,
    ],
    ['a duration', Duration.minutes(1), `properties.a ${allowed}, but it is a Duration. Pass .toSeconds().`],
    ['a size', Size.gibibytes(1), `properties.a ${allowed}, but it is a Size. Pass .toMebibytes().`],
    [
      'a date',
      new Date(0),
      `properties.a ${allowed}, but it is a Date. Pass .toISOString(), and declare it as a string in any contract.`,
    ],
    ['a map', new Map(), `properties.a ${allowed}, but it is a Map. Pass Object.fromEntries(map).`],
    ['a set', new Set(), `properties.a ${allowed}, but it is a Set. Pass [...set].`],
    ['bytes', Buffer.from('x'), `properties.a ${allowed}, but it is a Buffer. Pass it as a Base64 string.`],
    [
      'an object of a class',
      new Settings(),
      `properties.a ${allowed}, but it is a Settings. Pass a plain object with the values that the handler needs.`,
    ],
    ['a function', () => 1, `properties.a ${allowed}, but it is a function. Pass data instead.`],
    ['a symbol', Symbol('x'), `properties.a ${allowed}, but it is a symbol. Pass data instead.`],
    ['a bigint', 1n, `properties.a ${allowed}, but it is a bigint. Pass it as a string.`],
    ['NaN', NaN, `properties.a ${allowed}, but it is NaN. Pass a finite number or a string.`],
    [
      'infinity',
      { b: [Infinity] },
      `properties.a.b[0] ${allowed}, but it is Infinity. Pass a finite number or a string.`,
    ],
    [
      'an integer beyond 2^53',
      2 ** 60,
      `properties.a ${allowed}, but it is 1152921504606847000, which has lost precision. Pass it as a string.`,
    ],
    [
      "a number token in Go's int()",
      -(2 ** 63),
      `properties.a ${allowed}, but it is -9223372036854776000, which has lost precision. Do not convert or compute with a token.`,
    ],
    [
      'an object that contains itself',
      cyclic,
      `properties.a.self ${allowed}, but it is an object that contains itself. Pass a copy without the cycle.`,
    ],
    [
      'a token as key',
      { [Aws.REGION]: 1 },
      'properties.a must have literal keys, but one of its keys is a token. Pass the token as a value instead.',
    ],
  ])('%s is an error', (_name, a, message) => {
    expect(captureError({ a })).toBe(`Stack/User: ${message}`);
  });

  test('a construct is an error', () => {
    const stack = aStack();
    const bucket = new s3.Bucket(stack, 'Bucket');

    expect(captureMessage(() => aResource(stack, { properties: { bucket } }))).toBe(
      `Stack/User: properties.bucket ${allowed}, but it is a ${bucket.constructor.name}. Pass an attribute of the construct, such as its name or ARN.`,
    );
  });

  test('a stack is an error, as any construct', () => {
    const stack = aStack();

    expect(captureMessage(() => aResource(stack, { properties: { list: [stack] } }))).toMatch(
      new RegExp(`^Stack/User: properties\\.list\\[0\\] .* ${stack.constructor.name}\\b`),
    );
  });

  test.each<[string, () => unknown, string, string]>([
    ['null', () => null, 'a.b[0]', 'null. Omit it.'],
    ['null in a list', () => [1, null], 'a.b[0][1]', 'null'],
    ['null in an object', () => ({ c: { d: null } }), 'a.b[0].c.d', 'null'],
    ['null from another lazy value', () => ({ c: Lazy.any({ produce: () => null }) }), 'a.b[0].c', 'null'],
    ['a map', () => ({ c: new Map() }), 'a.b[0].c', 'a Map'],
    ['a duration', () => Duration.minutes(1), 'a.b[0]', 'a Duration'],
    ['NaN', () => NaN, 'a.b[0]', 'NaN'],
  ])('a lazy value that produces %s is an error at synthesis', (_name, produce, path, actual) => {
    const stack = aStack();
    aResource(stack, { properties: { a: { b: [Lazy.any({ produce })] } } });

    const message = captureMessage(() => Template.fromStack(stack));

    expect(message).toContain(`[Stack/User] properties.${path} `);
    expect(message).toContain(` ${actual}`);
  });

  test('a lazy value can produce undefined, objects with undefined members, and a JSON string with null', () => {
    const stack = aStack();
    const nothing = Lazy.any({ produce: () => undefined });
    const properties = {
      nothing,
      list: Lazy.any({ produce: () => [1, nothing] }),
      object: Lazy.any({ produce: () => ({ a: undefined, b: 1 }) }),
      json: stack.toJsonString({ a: null, b: [Lazy.any({ produce: () => null })] }),
      string: Lazy.string({ produce: () => 'x' }),
      number: Lazy.number({ produce: () => 5 }),
    };

    expect(render(properties, stack)).toEqual({
      list: [1],
      object: { b: 1 },
      json: '{"a":null,"b":[null]}',
      string: 'x',
      number: 5,
    });
  });

  test('an object that occurs twice is not a cycle', () => {
    const shared = { b: 1 };

    expect(render({ a: [shared, shared] })).toEqual({ a: [{ b: 1 }, { b: 1 }] });
  });

  test.each(['ServiceToken', 'ServiceTimeout', 'PropertyTypes'])('%s is an error', (name) => {
    expect(captureError({ [name]: 1 })).toBe(
      `Stack/User: The property name ${name} is reserved. Rename the property, or use the resource's own prop ` +
        'if it has one for this.',
    );
  });
});

describe('secrets in properties', () => {
  const message =
    "must not refer to a secret, because CloudFormation shows properties in the stack's events. Pass the " +
    "secret's name or ARN instead, and read it in the handler.";

  test.each<[string, (stack: Stack) => unknown]>([
    ['a SecretValue', () => SecretValue.secretsManager('db')],
    ['an unwrapped SecretValue', () => SecretValue.secretsManager('db').unsafeUnwrap()],
    ['a string with one inside', () => `password=${SecretValue.secretsManager('db').unsafeUnwrap()}`],
    ['a secure parameter', () => SecretValue.ssmSecure('db').unsafeUnwrap()],
    [
      'a secret of the stack',
      (stack) => new secretsmanager.Secret(stack, 'Secret').secretValueFromJson('password').unsafeUnwrap(),
    ],
    ['a literal reference', () => '{{resolve:secretsmanager:db:SecretString:password}}'],
  ])('%s is an error at once', (_name, secret) => {
    const stack = aStack();

    expect(captureMessage(() => aResource(stack, { properties: { db: { password: secret(stack) } } }))).toBe(
      `Stack/User: properties.db.password ${message}`,
    );
  });

  test.each<[string, unknown]>([
    ['a join', Fn.join('', ['x', SecretValue.secretsManager('db').unsafeUnwrap()])],
    ['a lazy value', Lazy.string({ produce: () => SecretValue.secretsManager('db').unsafeUnwrap() })],
  ])('%s with one inside is an error at synthesis', (_name, secret) => {
    const stack = aStack();
    aResource(stack, { properties: { list: [secret] } });

    expect(captureMessage(() => Template.fromStack(stack))).toContain(`[Stack/User] properties.list[0] ${message}`);
  });

  test('the ARN of a secret and a plain SSM parameter are allowed', () => {
    const stack = aStack();
    const secret = new secretsmanager.Secret(stack, 'Secret');

    expect(render({ secret: secret.secretArn, plain: '{{resolve:ssm:name}}' }, stack)).toEqual({
      secret: { Ref: theOne(stack, 'AWS::SecretsManager::Secret')[0] },
      plain: '{{resolve:ssm:name}}',
    });
  });

  test('a parameter with NoEcho causes a warning that can be acknowledged', () => {
    const stack = aStack();
    const parameter = new CfnParameter(stack, 'Password', { noEcho: true });
    aResource(stack, { properties: { db: { url: Fn.join('', ['x', parameter.valueAsString]) } } });

    Annotations.fromStack(stack).hasWarning(
      '/Stack/User',
      'properties.db.url refers to the NoEcho parameter Password, which the handler receives in plain text. ' +
        "Pass the secret's name or ARN instead, and read it in the handler. [ack: " +
        'cdk-custom-resource-kit:noEchoParameterInProperties]',
    );
  });

  /** @returns the synthesized parent stack */
  const aParentStack = (
    given: (parent: Stack) => string,
    parameters: (parent: Stack) => Record<string, string> = () => ({}),
  ): Stack => {
    const parent = aStack();
    const nested = new NestedStack(parent, 'Nested', { parameters: parameters(parent) });
    aResource(nested, { properties: { db: { url: given(parent) } } });
    Template.fromStack(parent);
    return parent;
  };

  test('so does a NoEcho parameter of the parent stack', () => {
    const stack = aParentStack((parent) => new CfnParameter(parent, 'Password', { noEcho: true }).valueAsString);

    Annotations.fromStack(stack).hasWarning(
      '/Stack/Nested/User',
      Match.stringLikeRegexp(
        '^properties.db.url .*NoEcho parameter Password ' +
          '.*referencetoStackPassword744617E2Ref.*noEchoParameterInProperties',
      ),
    );
  });

  test('so does a parameter of a nested stack that is given a secret', () => {
    const stack = aParentStack(
      () => Fn.ref('Password'),
      () => ({ Password: SecretValue.secretsManager('db').unsafeUnwrap() }),
    );

    Annotations.fromStack(stack).hasWarning(
      '/Stack/Nested/User',
      Match.stringLikeRegexp(
        '^properties.db.url refers to a secret of the parent stack \\(passed as parameter ' +
          'Password\\).*noEchoParameterInProperties',
      ),
    );
  });

  test("a nested stack's parameter that receives no secret causes no warning", () => {
    const stack = aParentStack(
      (parent) => new CfnParameter(parent, 'Name').valueAsString,
      () => ({ Other: 'plain' }),
    );

    Annotations.fromStack(stack).hasNoWarning('*', Match.anyValue());
  });

  test('other parameters cause no warning', () => {
    const stack = aStack();
    new CfnParameter(stack, 'Password', { noEcho: true });
    aResource(stack, { properties: { name: new CfnParameter(stack, 'PasswordName').valueAsString } });

    Annotations.fromStack(stack).hasNoWarning('*', Match.anyValue());
  });
});

describe('resourceType', () => {
  test.each(['Custom::A', `Custom::${'a'.repeat(52)}`, 'Custom::a_@-9', 'AWS::CloudFormation::CustomResource'])(
    '%s is allowed',
    (resourceType) => {
      const stack = aStack();
      aResource(stack, { resourceType });

      expect(listTypes(stack)).toEqual([resourceType]);
    },
  );

  test.each(['Custom::', 'custom::A', 'AWS::S3::Bucket', 'Custom::a b', `Custom::${'a'.repeat(53)}`, ''])(
    '%j is an error',
    (resourceType) => {
      expect(captureMessage(() => aResource(aStack(), { resourceType }))).toBe(
        'Stack/User: resourceType must be "Custom::" followed by 1 to 52 letters, digits, "_", "@" and "-", but ' +
          `it is ${JSON.stringify(resourceType)}. Use a type such as "Custom::DatabaseUser".`,
      );
    },
  );
});

describe('serviceTimeout', () => {
  function readTimeout(stack: Stack): unknown {
    return getResources(stack).User?.Properties.ServiceTimeout;
  }

  test('is 1860, a number, whatever the provider is set to', () => {
    const stack = aStack();
    aResource(stack, {
      provider: aProvider(stack, { timeout: Duration.minutes(15), maxEventAge: Duration.minutes(5) }),
    });

    expect(readTimeout(stack)).toBe(1860);
  });

  test("is the resource's own value if it is set, otherwise the provider's", () => {
    const [own, ofProvider] = [aStack(), aStack()];
    aResource(own, {
      provider: aProvider(own, { serviceTimeout: Duration.minutes(20) }),
      serviceTimeout: Duration.minutes(10),
    });
    aResource(ofProvider, { provider: aProvider(ofProvider, { serviceTimeout: Duration.minutes(20) }) });

    expect(readTimeout(own)).toBe(600);
    expect(readTimeout(ofProvider)).toBe(1200);
  });

  test('can be a token', () => {
    const stack = aStack();
    aResource(stack, {
      serviceTimeout: Duration.seconds(new CfnParameter(stack, 'Timeout', { type: 'Number' }).valueAsNumber),
    });

    expect(readTimeout(stack)).toEqual({ Ref: 'Timeout' });
  });

  test.each([Duration.seconds(0), Duration.minutes(61), Duration.millis(2500)])(
    'of %s is an error',
    (serviceTimeout) => {
      expect(captureMessage(() => aResource(aStack(), { serviceTimeout }))).toMatch(
        new RegExp(`^Stack/User: serviceTimeout .*1 hour.* ${serviceTimeout.toHumanString()}`),
      );
    },
  );

  test("under the provider's timeout is an error", () => {
    const stack = aStack();
    const provider = aProvider(stack, { timeout: Duration.minutes(10) });

    expect(captureMessage(() => aResource(stack, { provider, serviceTimeout: Duration.minutes(9) }))).toMatch(
      /^Stack\/User: serviceTimeout .*10 minutes.*9 minutes/,
    );
    expect(() => aResource(stack, { provider, serviceTimeout: Duration.minutes(10) }, 'Other')).not.toThrow();
  });
});

describe('provider', () => {
  /** A resource in a stack of one region, whose provider is in a stack of another. */
  function across(own?: string, theirs?: string, account = '123456789012'): () => void {
    const app = anApp();
    const providers = new Stack(app, 'Providers', { env: { account: '123456789012', region: theirs } });
    const users = new Stack(app, 'Users', { env: { account, region: own } });
    return () => aResource(users, { provider: aProvider(providers, { functionName: 'users' }) });
  }

  test("of the app's own needs only a token and a principal, which receives the grants of its resources", () => {
    class CompanyProvider extends Construct implements IResourceProvider {
      public readonly serviceToken = 'arn:aws:lambda:us-east-1:123456789012:function:Company';
      public readonly grantPrincipal = iam.Role.fromRoleName(this, 'Role', 'company-provider');
    }
    const stack = aStack();
    const provider = new CompanyProvider(stack, 'Provider');

    const user = aResource(stack, { provider });
    iam.Grant.addToPrincipal({ grantee: user, actions: ['sqs:SendMessage'], resourceArns: ['*'] });

    const { User, ...others } = getResources(stack);
    expect(User?.Properties.ServiceToken).toBe(provider.serviceToken);
    expect(Object.values(others).map(({ Properties }) => Properties.Roles)).toEqual([['company-provider']]);
  });

  test('that is a function is an error, because some languages do not check types', () => {
    const stack = aStack();
    const props = { provider: aProvider(stack), resourceType: 'Custom::User' };

    expect(
      captureMessage(
        () =>
          new TypedCustomResource(stack, 'User', Object.assign(props, { provider: props.provider.handlerFunction })),
      ),
    ).toBe(
      'Stack/User: provider must be a ResourceProvider or a RelayProvider, but it is Stack/Provider/Function. ' +
        'Pass the provider itself. To use your own function, wrap it in a RelayProvider.',
    );
  });

  test.each([
    [
      'its service token',
      'arn:aws:lambda:us-east-1:123456789012:function:users',
      '"arn:aws:lambda:us-east-1:123456789012:function:users"',
    ],
    ['a token', Aws.REGION, 'a token'],
    ['nothing', undefined, 'undefined'],
  ])('that is %s is an error, because JavaScript does not check types', (_case, provider, got) => {
    expect(
      captureMessage(
        // @ts-expect-error JavaScript does not check types
        () => new TypedCustomResource(aStack(), 'User', { provider, resourceType: 'Custom::User' }),
      ),
    ).toMatch(new RegExp(`^Stack/User: provider .*RelayProvider.* ${got}`));
  });

  test('of another region is an error', () => {
    expect(captureMessage(across('eu-west-1', 'us-east-1'))).toBe(
      "Users/User: provider must be in the resource's region (eu-west-1), but Providers/Provider is in " +
        'us-east-1. CloudFormation does not call providers across regions, so create one provider per region.',
    );
  });

  test.each<[string, () => void]>([
    ['the same region', across('eu-west-1', 'eu-west-1')],
    ['a region that is only known at deployment', across('eu-west-1')],
    ['a known region, for a resource whose region is only known at deployment', across(undefined, 'eu-west-1')],
    ['another account', across('eu-west-1', 'eu-west-1', '210987654321')],
  ])('of %s is accepted', (_name, declare) => {
    expect(declare).not.toThrow();
  });
});

describe('removalPolicy', () => {
  test.each<[RemovalPolicy | undefined, string, string]>([
    [undefined, 'Delete', 'Delete'],
    [RemovalPolicy.DESTROY, 'Delete', 'Delete'],
    [RemovalPolicy.RETAIN, 'Retain', 'Retain'],
    [RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE, 'RetainExceptOnCreate', 'Retain'],
  ])('%s is DeletionPolicy %s and UpdateReplacePolicy %s', (removalPolicy, DeletionPolicy, UpdateReplacePolicy) => {
    const stack = aStack();
    aResource(stack, { removalPolicy });

    Template.fromStack(stack).hasResource('Custom::User', { DeletionPolicy, UpdateReplacePolicy });
  });

  test('SNAPSHOT is an error', () => {
    expect(captureMessage(() => aResource(aStack(), { removalPolicy: RemovalPolicy.SNAPSHOT }))).toBe(
      'Stack/User: removalPolicy cannot be SNAPSHOT, because CloudFormation does not take snapshots of custom ' +
        'resources. Use DESTROY, RETAIN or RETAIN_ON_UPDATE_OR_DELETE.',
    );
  });
});

describe('outputs', () => {
  test('are listed in the properties, so adding one sends an Update', () => {
    const propertiesWith = (outputs: Record<string, OutputType>) => {
      const stack = aStack();
      new TypedCustomResource(stack, 'User', { provider: aProvider(stack), resourceType: 'Custom::User', outputs });
      return getResources(stack).User?.Properties.OutputNames;
    };

    expect(propertiesWith({ port: OutputType.NUMBER, arn: OutputType.STRING })).toBe('arn,port');
    expect(propertiesWith({})).toBeUndefined();
  });

  const outputs = {
    arn: OutputType.STRING,
    port: OutputType.NUMBER,
    hosts: OutputType.STRING_LIST,
    'endpoint.tls': OutputType.BOOLEAN,
  };

  test('are read with the getter of their type', () => {
    const stack = aStack();
    const user = aResource(stack, { outputs });
    const tls = user.getAttBoolean('endpoint.tls');

    expect(
      stack.resolve([
        user.getAttString('arn'),
        user.getAttNumber('port'),
        user.getAttStringList('hosts'),
        tls,
        user.getAtt('port'),
        user.ref,
      ]),
    ).toEqual([
      { 'Fn::GetAtt': ['User', 'arn'] },
      { 'Fn::GetAtt': ['User', 'port'] },
      { 'Fn::GetAtt': ['User', 'hosts'] },
      { 'Fn::GetAtt': ['User', 'endpoint.tls'] },
      { 'Fn::GetAtt': ['User', 'port'] },
      { 'Fn::Select': [0, { 'Fn::Split': ['~~', { Ref: 'User' }] }] },
    ]);
    expect(stack.resolve(Fn.select(0, user.getAttStringList('hosts')))).toEqual({
      'Fn::Select': [0, { 'Fn::GetAtt': ['User', 'hosts'] }],
    });
  });

  test('a number or a boolean that is read as a string reaches a handler as one, and otherwise keeps its type', () => {
    const stack = aStack();
    const user = aResource(stack, { outputs });
    const strings = { port: user.getAttString('port'), tls: user.getAttString('endpoint.tls') };
    const typed = { port: user.getAttNumber('port'), tls: user.getAttBoolean('endpoint.tls') };
    const properties = { strings, typed, untyped: user.getAtt('port'), name: `port-${strings.port}` };
    new TypedCustomResource(stack, 'Reader', {
      provider: aProvider(stack),
      resourceType: 'Custom::Reader',
      properties,
    });

    const { Properties } = Template.fromStack(stack).toJSON().Resources.Reader;

    expect(Properties.name).toEqual({ 'Fn::Join': ['', ['port-', { 'Fn::GetAtt': ['User', 'port'] }]] });
    expect(Properties.PropertyTypes).toBe('{"typed":{"port":0,"tls":false},"untyped":0}');
  });

  test('are tokens of their type', () => {
    const user = aResource(aStack(), { outputs });

    expect(typeof user.getAttNumber('port')).toBe('number');
    expect(Array.isArray(user.getAttStringList('hosts'))).toBe(true);
    expect(
      [
        user.getAttString('arn'),
        user.getAttNumber('port'),
        user.getAttStringList('hosts'),
        user.getAttBoolean('endpoint.tls'),
      ].every(Token.isUnresolved),
    ).toBe(true);
  });

  test('are read from other stacks, lists too', () => {
    const app = anApp({ context: { '@aws-cdk/core:defaultCrossStackReferences': 'strong' } });
    const users = new Stack(app, 'Users');
    const readers = new Stack(app, 'Readers');
    const user = aResource(users, { outputs });
    new CfnOutput(readers, 'Hosts', { value: Fn.join(',', user.getAttStringList('hosts')) });

    app.synth();

    expect(Object.values(Template.fromStack(users).findOutputs('*')).map((output) => output.Value)).toEqual([
      { 'Fn::Join': ['||', { 'Fn::GetAtt': ['User', 'hosts'] }] },
    ]);
  });

  const declared =
    'The declared outputs are: arn (string), port (number), hosts (string list), endpoint.tls (boolean).';
  test.each<[string, (user: TypedCustomResource) => unknown, string]>([
    [
      'an undeclared output',
      (user) => user.getAttString('url'),
      `The output "url" is not declared. ${declared} Correct the name, or add it to outputs.`,
    ],
    [
      'an undeclared output as a reference',
      (user) => user.getAtt('Arn'),
      `The output "Arn" is not declared. ${declared} Correct the name, or add it to outputs.`,
    ],
    [
      'a name that every object has',
      (user) => user.getAtt('constructor'),
      `The output "constructor" is not declared. ${declared} Correct the name, or add it to outputs.`,
    ],
    [
      'a list as a string',
      (user) => user.getAttString('hosts'),
      'The output "hosts" is a string list, not a string. Read it with getAttStringList instead of getAttString.',
    ],
    [
      'a string as a number',
      (user) => user.getAttNumber('arn'),
      'The output "arn" is a string, not a number. Read it with getAttString instead of getAttNumber.',
    ],
    [
      'a string as a list',
      (user) => user.getAttStringList('arn'),
      'The output "arn" is a string, not a string list. Read it with getAttString instead of getAttStringList.',
    ],
    [
      'a list as a boolean',
      (user) => user.getAttBoolean('hosts'),
      'The output "hosts" is a string list, not a boolean. Read it with getAttStringList instead of getAttBoolean.',
    ],
    [
      'a boolean as a number',
      (user) => user.getAttNumber('endpoint.tls'),
      'The output "endpoint.tls" is a boolean, not a number. Read it with getAttBoolean or getAttString instead of getAttNumber.',
    ],
  ])('reading %s is an error', (_name, read, message) => {
    const user = aResource(aStack(), { outputs });

    expect(captureMessage(() => read(user))).toBe(`Stack/User: ${message}`);
  });

  test('without any declared, reading one is an error', () => {
    const user = aResource(aStack());

    expect(captureMessage(() => user.getAttString('arn'))).toBe(
      'Stack/User: The output "arn" is not declared. The resource has no declared outputs. Correct the name, or ' +
        'add it to outputs.',
    );
  });

  test('an unknown type is an error', () => {
    // @ts-expect-error JavaScript does not check types
    expect(captureMessage(() => aResource(aStack(), { outputs: { arn: undefined } }))).toBe(
      'Stack/User: The type of output "arn" must be an OutputType, but it is undefined. Use a value such as ' +
        'OutputType.STRING.',
    );
  });

  test.each(['', 'a b', 'a..b', '.a', 'ä'])('the name %j is an error', (name) => {
    expect(captureMessage(() => aResource(aStack(), { outputs: { [name]: OutputType.STRING } }))).toBe(
      `Stack/User: The output name ${JSON.stringify(name)} is invalid. Use letters, digits, "_" and "-", with ` +
        'dots between nested names.',
    );
  });
});

describe('grantPrincipal', () => {
  test('is the role in the policies of resources', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const user = aResource(stack, { provider });

    expect(user.grantPrincipal.policyFragment.principalJson).toEqual(provider.role.policyFragment.principalJson);
    expect(user.grantPrincipal.assumeRoleAction).toBe('sts:AssumeRole');
    expect(
      user.grantPrincipal.addToPrincipalPolicy(
        new iam.PolicyStatement({ actions: ['s3:GetObject'], resources: ['arn:aws:s3:::b/k'] }),
      ).statementAdded,
    ).toBe(true);
  });

  test('grants from another stack than that of the provider, without a cycle', () => {
    const app = anApp();
    const [providers, users] = [new Stack(app, 'Providers'), new Stack(app, 'Users')];
    const user = aResource(users, { provider: aProvider(providers) });
    new s3.Bucket(users, 'Bucket').grantRead(user);

    app.synth();

    expect(listTypes(users)).toEqual(['AWS::IAM::ManagedPolicy', 'AWS::S3::Bucket', 'Custom::User']);
  });

  test('adds no policy if nothing is granted', () => {
    const stack = aStack();
    aResource(stack, { provider: aProvider(stack) });

    expect(listTypes(stack)).not.toContain('AWS::IAM::ManagedPolicy');
  });
});
