import { CfnParameter, Duration, Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as sns from 'aws-cdk-lib/aws-sns';
import { ProviderTransport, ResourceProvider, SnsTopicOptions, TypedCustomResource } from '../../../../src';
import {
  aHandler,
  anApp,
  aProvider,
  aStack,
  listDependsOn,
  captureMessage,
  removeTemporaryFolders,
  getResources,
  theOne,
  listTypes,
} from '../../support';

afterAll(removeTemporaryFolders);

const FUNCTION = 'AWS::Lambda::Function';
const TOPIC = 'AWS::SNS::Topic';
const POLICY = 'AWS::SNS::TopicPolicy';
const KEY = 'AWS::KMS::Key';
const ARN = 'arn:aws:sns:eu-west-1:123456789012:requests';
const KEY_ARN = 'arn:aws:kms:eu-west-1:123456789012:key/0f1e2d3c-4b5a-6978-8796-a5b4c3d2e1f0';
const ORGANIZATION = 'o-a1b2c3d4e5';

/** A stack with a provider behind a topic, and a resource `User` of it. */
function aStackWith(options?: SnsTopicOptions, stack = aStack()): Stack {
  const provider = aProvider(stack, { transport: ProviderTransport.snsTopic(options) });
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::DatabaseUser' });
  return stack;
}

function aKey(stack: Stack): kms.Key {
  return new kms.Key(stack, 'Key', { enableKeyRotation: true });
}

function inRegion(region: string): Stack {
  return new Stack(anApp(), 'Stack', { env: { region, account: '123456789012' } });
}

/** The statements of a policy that allow something. */
function allowed(document: { Statement: { Effect: string }[] }): unknown[] {
  return document.Statement.filter((statement) => statement.Effect === 'Allow');
}

/** Returns the key's statements, except for the default one that grants access to its own account. */
function keyStatements(stack: Stack): unknown[] {
  return theOne(stack, KEY)[1].KeyPolicy.Statement.slice(1);
}

function readEnvironment(stack: Stack, idPattern: RegExp): unknown {
  return theOne(stack, FUNCTION, idPattern)[1].Environment?.Variables ?? {};
}

describe('a topic that the provider creates', () => {
  test('adds four resources, and needs no policy beside the role', () => {
    const withLambda = aStack();
    const provider = aProvider(withLambda);
    new TypedCustomResource(withLambda, 'User', { provider, resourceType: 'Custom::DatabaseUser' });

    const added = listTypes(aStackWith()).filter((type) => !listTypes(withLambda).includes(type));

    expect(added).toEqual(['AWS::Lambda::Permission', 'AWS::SNS::Subscription', TOPIC, POLICY]);
    expect(listTypes(aStackWith())).toHaveLength(listTypes(withLambda).length + 4 - 1);
  });

  test('is the ServiceToken', () => {
    const stack = aStackWith();

    expect(getResources(stack).User?.Properties.ServiceToken).toEqual({ Ref: theOne(stack, TOPIC)[0] });
  });

  test('has the function as subscriber, with the envelope that names the time', () => {
    const stack = aStackWith();

    expect(theOne(stack, 'AWS::SNS::Subscription')[1]).toEqual({
      Protocol: 'lambda',
      TopicArn: { Ref: theOne(stack, TOPIC)[0] },
      Endpoint: { 'Fn::GetAtt': [theOne(stack, FUNCTION, /^Provider/)[0], 'Arn'] },
    });
  });

  test('is the only source that can invoke the function', () => {
    const stack = aStackWith();

    expect(theOne(stack, 'AWS::Lambda::Permission')[1]).toEqual({
      Action: 'lambda:InvokeFunction',
      FunctionName: { 'Fn::GetAtt': [theOne(stack, FUNCTION, /^Provider/)[0], 'Arn'] },
      Principal: 'sns.amazonaws.com',
      SourceArn: { Ref: theOne(stack, TOPIC)[0] },
    });
  });

  test('is encrypted with the AWS managed key, and takes messages over TLS only', () => {
    const stack = aStackWith();
    const [id, properties] = theOne(stack, TOPIC);

    expect(properties).toEqual({ KmsMasterKeyId: 'alias/aws/sns' });
    expect(theOne(stack, POLICY)[1]).toEqual({
      Topics: [{ Ref: id }],
      PolicyDocument: {
        Version: '2012-10-17',
        Statement: [
          {
            Sid: 'AllowPublishThroughSSLOnly',
            Effect: 'Deny',
            Principal: '*',
            Action: 'sns:Publish',
            Resource: { Ref: id },
            Condition: { Bool: { 'aws:SecureTransport': 'false' } },
          },
        ],
      },
    });
  });

  test('is encrypted with a key that is given', () => {
    const stack = aStack();
    const encryptionKey = aKey(stack);
    aStackWith({ encryptionKey }, stack);

    expect(theOne(stack, TOPIC)[1].KmsMasterKeyId).toEqual({ 'Fn::GetAtt': [theOne(stack, KEY)[0], 'Arn'] });
    expect(keyStatements(stack)).toEqual([]);
  });

  test('is a dependency of the resource, along with its policy, subscription and permission', () => {
    const stack = aStackWith();
    const path = ['AWS::Lambda::EventInvokeConfig', 'AWS::Lambda::Permission', 'AWS::SNS::Subscription', TOPIC, POLICY];

    expect(listDependsOn(stack, 'User')).toEqual(expect.arrayContaining(path.map((type) => theOne(stack, type)[0])));
  });

  test('leaves the ServiceTimeout as it is: half an hour, not an hour', () => {
    expect(getResources(aStackWith()).User?.Properties.ServiceTimeout).toBe(1860);
  });

  test('leaves the destinations as they are: SNS invokes asynchronously, too', () => {
    const responder = { Destination: { 'Fn::GetAtt': [expect.stringMatching(/^CustomResourceKitResponder/), 'Arn'] } };

    expect(theOne(aStackWith(), 'AWS::Lambda::EventInvokeConfig')[1]).toMatchObject({
      MaximumRetryAttempts: 0,
      DestinationConfig: { OnFailure: responder, OnSuccess: responder },
    });
  });

  test('allows no other publishers, and does not expect foreign senders', () => {
    const stack = aStackWith({ publishers: [] });

    expect(allowed(theOne(stack, POLICY)[1].PolicyDocument)).toEqual([]);
    for (const pattern of [/^Provider/, /^CustomResourceKitResponder/]) {
      expect(readEnvironment(stack, pattern)).not.toHaveProperty('CUSTOM_RESOURCE_KIT_SENDERS');
    }
  });
});

describe('publishers', () => {
  test('are principals of AWS in the policies of topic and key, never a service', () => {
    const stack = aStack();
    aStackWith(
      { encryptionKey: aKey(stack), publishers: ['111111111111', ORGANIZATION, '222222222222', '111111111111'] },
      stack,
    );
    const accounts = {
      AWS: ['111111111111', '222222222222'].map((account) => ({
        'Fn::Join': ['', ['arn:', { Ref: 'AWS::Partition' }, `:iam::${account}:root`]],
      })),
    };
    const ofOrganization = { 'aws:PrincipalOrgID': ORGANIZATION };
    const throughSns = { 'kms:ViaService': { 'Fn::Join': ['', ['sns.', { Ref: 'AWS::Region' }, '.*']] } };
    const publish = { Effect: 'Allow', Action: 'sns:Publish', Resource: { Ref: theOne(stack, TOPIC)[0] } };
    const encrypt = { Effect: 'Allow', Action: ['kms:Decrypt', 'kms:GenerateDataKey*'], Resource: '*' };

    expect(allowed(theOne(stack, POLICY)[1].PolicyDocument)).toEqual([
      { ...publish, Sid: '1', Principal: accounts },
      { ...publish, Sid: '2', Principal: { AWS: '*' }, Condition: { StringEquals: ofOrganization } },
    ]);
    expect(keyStatements(stack)).toEqual([
      { ...encrypt, Principal: accounts, Condition: { StringLike: throughSns } },
      { ...encrypt, Principal: { AWS: '*' }, Condition: { StringLike: throughSns, StringEquals: ofOrganization } },
    ]);
  });

  test("restrict the function and responder to CloudFormation's hosts", () => {
    const stack = aStack();
    aStackWith({ encryptionKey: aKey(stack), publishers: [ORGANIZATION] }, stack);

    for (const pattern of [/^Provider/, /^CustomResourceKitResponder/]) {
      expect(readEnvironment(stack, pattern)).toMatchObject({ CUSTOM_RESOURCE_KIT_SENDERS: 'foreign' });
    }
  });

  test('with the AWS managed key are an error, whoever created the topic', () => {
    const ofOwn = () => aStackWith({ publishers: [ORGANIZATION] });
    const ofGiven = () => {
      const stack = aStack();
      const topic = new sns.Topic(stack, 'Topic', {
        masterKey: kms.Alias.fromAliasName(stack, 'Alias', 'alias/aws/sns'),
      });
      aStackWith({ topic, publishers: [ORGANIZATION] }, stack);
    };
    const message =
      'Stack/Provider: publishers requires a key that other accounts can use, but the topic uses the AWS ' +
      'managed key alias/aws/sns. Pass a customer managed key as encryptionKey, or encrypt your own topic with ' +
      'one.';

    expect(captureMessage(ofOwn)).toBe(message);
    expect(captureMessage(ofGiven)).toBe(message);
  });

  test.each([
    '',
    '12345678901',
    '1234567890123',
    'arn:aws:iam::111111111111:root',
    'cloudformation.amazonaws.com',
    '*',
    'o-short',
    'o-A1B2C3D4E5',
    `o-${'a'.repeat(33)}`,
    'ou-ab12-11111111',
    'r-ab12',
  ])('"%s" is an error', (publisher) => {
    expect(captureMessage(() => aStackWith({ publishers: [publisher] }))).toBe(
      'Stack/Provider: Each entry of publishers must be an account ID (12 digits) or an organization ID ("o-" ' +
        `and 10 to 32 letters and digits), but it is "${publisher}". Correct the ID.`,
    );
  });

  test('of a topic and key of the app are added to their policies', () => {
    const stack = aStack();
    const topic = new sns.Topic(stack, 'Given', { masterKey: aKey(stack) });
    aStackWith({ topic, publishers: [ORGANIZATION] }, stack);

    expect(allowed(theOne(stack, POLICY)[1].PolicyDocument)).toHaveLength(1);
    expect(keyStatements(stack)).toHaveLength(1);
  });

  test.each(['111111111111', ORGANIZATION])(
    '%s with an imported key causes a warning that shows the statement to add',
    (publisher) => {
      const stack = inRegion('eu-west-1');
      aStackWith({ encryptionKey: kms.Key.fromKeyArn(stack, 'Imported', KEY_ARN), publishers: [publisher] }, stack);

      expect(theOne(stack, TOPIC)[1].KmsMasterKeyId).toBe(KEY_ARN);
      expect(allowed(theOne(stack, POLICY)[1].PolicyDocument)).toHaveLength(1);
      Annotations.fromStack(stack).hasWarning(
        '/Stack/Provider',
        Match.stringLikeRegexp(
          `^(?=[^]*keyPolicyNotChanged)(?=[^]*"kms:GenerateDataKey\\*")(?=[^]*"kms:ViaService": "sns.eu-west-1\\.\\*")[^]*${publisher}`,
        ),
      );
    },
  );

  test('with an alias of the AWS managed key are an error, too', () => {
    const stack = aStack();
    const encryptionKey = kms.Alias.fromAliasName(stack, 'Alias', 'alias/aws/sns');

    expect(captureMessage(() => aStackWith({ encryptionKey, publishers: [ORGANIZATION] }, stack))).toContain(
      'alias/aws/sns',
    );
  });

  test('that are only known at deployment are treated as accounts', () => {
    const stack = aStack();
    const account = new CfnParameter(stack, 'Account').valueAsString;
    aStackWith({ encryptionKey: aKey(stack), publishers: [account] }, stack);

    expect(allowed(theOne(stack, POLICY)[1].PolicyDocument)).toEqual([
      expect.objectContaining({
        Principal: {
          AWS: { 'Fn::Join': ['', ['arn:', { Ref: 'AWS::Partition' }, ':iam::', { Ref: 'Account' }, ':root']] },
        },
      }),
    ]);
  });

  test('of a given topic without encryption are added to its policy alone', () => {
    const stack = aStack();
    aStackWith({ topic: new sns.Topic(stack, 'Given'), publishers: ['111111111111'] }, stack);

    expect(allowed(theOne(stack, POLICY)[1].PolicyDocument)).toHaveLength(1);
    expect(listTypes(stack)).not.toContain(KEY);
  });

  test('leave TLS enforced', () => {
    const stack = aStack();
    aStackWith({ encryptionKey: aKey(stack), publishers: [ORGANIZATION] }, stack);

    expect(theOne(stack, POLICY)[1].PolicyDocument.Statement).toContainEqual(
      expect.objectContaining({
        Effect: 'Deny',
        Principal: '*',
        Condition: { Bool: { 'aws:SecureTransport': 'false' } },
      }),
    );
  });

  test('of an imported topic and key cause warnings with the statements to add', () => {
    const stack = inRegion('eu-west-1');
    const topic = sns.Topic.fromTopicAttributes(stack, 'Given', {
      topicArn: ARN,
      keyArn: 'arn:aws:kms:eu-west-1:123456789012:key/k',
    });
    aStackWith({ topic, publishers: ['111111111111'] }, stack);

    const warnings = Annotations.fromStack(stack);
    for (const [what, action] of [
      ['topic', 'sns:Publish'],
      ['key', 'kms:Decrypt'],
    ]) {
      warnings.hasWarning(
        '/Stack/Provider',
        Match.stringLikeRegexp(
          `^The policy of the ${what} cannot be changed from this app. Make sure that it has this ` +
            `statement:\n[^]*"${action}"[^]*:iam::111111111111:root`,
        ),
      );
    }
  });
});

describe('an existing topic', () => {
  test('of the app is subscribed to, and left as it is', () => {
    const stack = aStack();
    aStackWith({ topic: new sns.Topic(stack, 'Given', { displayName: 'Requests' }) }, stack);
    const [id, properties] = theOne(stack, TOPIC);

    expect(properties).toEqual({ DisplayName: 'Requests' });
    expect(listTypes(stack)).not.toContain(POLICY);
    expect(getResources(stack).User?.Properties.ServiceToken).toEqual({ Ref: id });
    expect(theOne(stack, 'AWS::Lambda::Permission')[1].SourceArn).toEqual({ Ref: id });
    expect(listDependsOn(stack, 'User')).toContain(id);
  });

  test('that was imported is subscribed to', () => {
    const stack = inRegion('eu-west-1');
    aStackWith({ topic: sns.Topic.fromTopicArn(stack, 'Given', ARN) }, stack);

    expect(getResources(stack).User?.Properties.ServiceToken).toBe(ARN);
    expect(theOne(stack, 'AWS::SNS::Subscription')[1].TopicArn).toBe(ARN);
    expect(listTypes(stack)).not.toContain(TOPIC);
  });

  test('of another region is an error', () => {
    const stack = inRegion('us-east-1');

    expect(captureMessage(() => aStackWith({ topic: sns.Topic.fromTopicArn(stack, 'Given', ARN) }, stack))).toBe(
      `Stack/Provider: topic must be in the stack's region (us-east-1), but ${ARN} is in eu-west-1. ` +
        'CloudFormation does not call providers across regions, so pass a topic in us-east-1.',
    );
  });

  test('whose region or ARN is only known at deployment passes', () => {
    const [stack, agnostic] = [inRegion('eu-west-1'), aStack()];
    const topicArn = new CfnParameter(stack, 'Arn').valueAsString;
    aStackWith({ topic: sns.Topic.fromTopicArn(stack, 'Given', topicArn) }, stack);
    aStackWith({ topic: sns.Topic.fromTopicArn(agnostic, 'Given', ARN) }, agnostic);

    expect(getResources(stack).User?.Properties.ServiceToken).toEqual({ Ref: 'Arn' });
    expect(getResources(agnostic).User?.Properties.ServiceToken).toBe(ARN);
  });

  test('of another account is subscribed to', () => {
    const stack = inRegion('eu-west-1');
    const topicArn = ARN.replace('123456789012', '999999999999');
    aStackWith({ topic: sns.Topic.fromTopicArn(stack, 'Given', topicArn) }, stack);

    expect(theOne(stack, 'AWS::SNS::Subscription')[1].TopicArn).toBe(topicArn);
    expect(theOne(stack, 'AWS::Lambda::Permission')[1].SourceArn).toBe(topicArn);
  });

  test('of another stack of the region is subscribed to; one of another region is an error', () => {
    const app = anApp();
    const aTopic = (region: string) =>
      new sns.Topic(new Stack(app, `In-${region}`, { env: { region, account: '123456789012' } }), 'Given', {
        topicName: 'given',
      });
    const stack = new Stack(app, 'Stack', { env: { region: 'eu-west-1', account: '123456789012' } });

    expect(captureMessage(() => aStackWith({ topic: aTopic('us-east-1') }, stack))).toMatch(
      /^Stack\/Provider: topic .*eu-west-1.*In-us-east-1\/Given .*us-east-1/,
    );

    const other = new Stack(app, 'Other', { env: { region: 'eu-west-1', account: '123456789012' } });
    aStackWith({ topic: aTopic('eu-west-1') }, other);
    const { TopicArn } = theOne(other, 'AWS::SNS::Subscription')[1];
    expect(JSON.stringify(TopicArn)).toContain('In-eu-west-1');
    expect(getResources(other).User?.Properties.ServiceToken).toEqual(TopicArn);
  });

  test('that is a FIFO topic is an error', () => {
    const stack = inRegion('eu-west-1');
    const message = (name: string) =>
      `Stack/Provider: topic is the FIFO topic ${name}, which CloudFormation cannot publish to. Use a standard ` +
      'topic.';

    expect(captureMessage(() => aStackWith({ topic: new sns.Topic(stack, 'Given', { fifo: true }) }, stack))).toBe(
      message('Stack/Given'),
    );

    const imported = inRegion('eu-west-1');
    const topic = sns.Topic.fromTopicArn(imported, 'Given', `${ARN}.fifo`);
    expect(captureMessage(() => aStackWith({ topic }, imported))).toBe(message(`${ARN}.fifo`));
  });

  test('together with a key is an error', () => {
    const stack = aStack();

    expect(
      captureMessage(() => aStackWith({ topic: new sns.Topic(stack, 'Given'), encryptionKey: aKey(stack) }, stack)),
    ).toBe('Stack/Provider: encryptionKey cannot be combined with topic. Set the key on the topic instead.');
  });
});

test('a key of another region is an error', () => {
  const stack = inRegion('us-east-1');

  expect(
    captureMessage(() => aStackWith({ encryptionKey: kms.Key.fromKeyArn(stack, 'Imported', KEY_ARN) }, stack)),
  ).toBe(
    `Stack/Provider: encryptionKey must be in the stack's region (us-east-1), but ${KEY_ARN} is in eu-west-1. ` +
      'SNS cannot use keys across regions, so pass a key in us-east-1.',
  );
});

test('two providers can subscribe to one topic, but the second causes a warning, because both get every request', () => {
  const stack = aStack();
  const topic = new sns.Topic(stack, 'Given');
  for (const id of ['First', 'Second']) {
    new ResourceProvider(stack, id, { handler: aHandler(), transport: ProviderTransport.snsTopic({ topic }) });
  }

  expect(listTypes(stack).filter((type) => type === 'AWS::SNS::Subscription')).toHaveLength(2);
  Annotations.fromStack(stack).hasNoWarning('/Stack/First', Match.anyValue());
  Annotations.fromStack(stack).hasWarning(
    '/Stack/Second',
    'The provider Stack/First subscribes to the same topic, so both handlers process every request. Give each ' +
      'provider its own topic. If they are deployed, keep one, and combine the handlers with defineHandlers. ' +
      '[ack: cdk-custom-resource-kit:topicHasOtherProvider]',
  );
});

test('shared providers with the same transport are one', () => {
  const stack = aStack();
  const props = { handler: aHandler(), timeout: Duration.minutes(1) };
  const first = ResourceProvider.getOrCreate(stack, 'Users', { ...props, transport: ProviderTransport.snsTopic() });

  expect(ResourceProvider.getOrCreate(stack, 'Users', { ...props, transport: ProviderTransport.snsTopic() })).toBe(
    first,
  );
  expect(captureMessage(() => ResourceProvider.getOrCreate(stack, 'Users', props))).toContain('transport');
});

test("another account's stack names the topic as its ServiceToken", () => {
  const stack = new Stack(anApp(), 'Stack', { env: { account: '111111111111', region: 'eu-west-1' } });
  const provider = ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken: ARN });
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::DatabaseUser' });

  expect(getResources(stack).User?.Properties.ServiceToken).toBe(ARN);
});
