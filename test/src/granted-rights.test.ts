import { App, Aspects, Aws, CfnCondition, CfnResource, Fn, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as dynamodb from 'aws-cdk-lib/aws-dynamodb';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { playLife } from './played-life';
import { aProvider, aStack, dependenciesOf, messageOf, removeTemporaryFolders, resourcesOf, theOne } from './support';
import { BucketObject, ObjectSource, OutputType, ResourceProvider, TypedCustomResource } from '../../src';
import { explained } from '../../src/private/permissions/permissions';
import { whenComplete } from '../../src/private/when-complete';

afterAll(removeTemporaryFolders);

const POLICY = 'AWS::IAM::ManagedPolicy';

function aUser(stack: Stack, provider: ResourceProvider, name: string, id = name): TypedCustomResource {
  return new TypedCustomResource(stack, id, {
    provider,
    resourceType: 'Custom::User',
    properties: { name },
    outputs: { arn: OutputType.STRING },
  });
}

function connectAs(name: string): iam.PolicyStatement {
  return new iam.PolicyStatement({
    actions: ['rds-db:connect'],
    resources: [`arn:aws:rds-db:eu-west-1:111122223333:dbuser:cluster-ABCDEFGHIJKL/${name}`],
  });
}

describe('rights of many resources', () => {
  test('are one statement where they are equal, of one policy that they all wait for', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const bucket = s3.Bucket.fromBucketName(stack, 'Bucket', 'scripts');
    for (const name of ['A', 'B', 'C']) bucket.grantRead(aUser(stack, provider, name));

    const [policy, { PolicyDocument }] = theOne(stack, POLICY);
    expect(PolicyDocument.Statement).toHaveLength(1);
    for (const name of ['A', 'B', 'C']) expect(dependenciesOf(stack, name)).toContain(policy);
  });

  test('are waited for by those that have them, and by nobody else', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    for (const name of ['A', 'B']) aUser(stack, provider, name).grantPrincipal.addToPrincipalPolicy(connectAs(name));
    aUser(stack, provider, 'C');

    expect(dependenciesOf(stack, 'C')).toEqual([theOne(stack, 'AWS::Lambda::EventInvokeConfig')[0]]);
  });

  test('may name what is not there, as a grant for a table without indexes does', () => {
    const stack = aStack();
    new dynamodb.Table(stack, 'Table', {
      partitionKey: { name: 'id', type: dynamodb.AttributeType.STRING },
    }).grantReadData(aProvider(stack));

    expect(theOne(stack, POLICY)[1].PolicyDocument.Statement).toMatchObject([
      { Resource: { 'Fn::GetAtt': [expect.stringMatching(/^Table/), 'Arn'] } },
    ]);
  });

  test('hold only characters that IAM takes', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    s3.Bucket.fromBucketName(stack, 'Bucket', 'scripts').grantRead(provider, '報告/*');

    expect(messageOf(() => stack.node.root instanceof App && stack.node.root.synth())).toContain(
      'Stack/Provider: a policy must hold characters up to U+00FF only, got "報"; write "*" in its place',
    );
  });

  test('are one statement where they differ in their resources only', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    for (const name of ['bob', 'alice'])
      aUser(stack, provider, name).grantPrincipal.addToPrincipalPolicy(connectAs(name));

    expect(theOne(stack, POLICY)[1].PolicyDocument.Statement).toEqual([
      {
        Effect: 'Allow',
        Action: 'rds-db:connect',
        Resource: [...connectAs('alice').resources, ...connectAs('bob').resources],
      },
    ]);
  });

  test('to what another resource of the provider makes are a policy that the other one does not wait for', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const [first, second] = [aUser(stack, provider, 'First'), aUser(stack, provider, 'Second')];
    first.grantPrincipal.addToPrincipalPolicy(connectAs('first'));
    second.grantPrincipal.addToPrincipalPolicy(
      new iam.PolicyStatement({ actions: ['iam:GetUser'], resources: [first.getAttString('arn')] }),
    );

    const [ofSecond = ''] =
      Object.entries(resourcesOf(stack)).find(
        ([, resource]) => resource.Type === POLICY && JSON.stringify(resource).includes('iam:GetUser'),
      ) ?? [];
    expect(dependenciesOf(stack, 'Second')).toContain(ofSecond);
    expect(dependenciesOf(stack, 'First')).not.toContain(ofSecond);
  });

  test('are one policy, if an aspect grants once more what a policy allows already', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const [first, second] = [aUser(stack, provider, 'First'), aUser(stack, provider, 'Second')];
    first.grantPrincipal.addToPrincipalPolicy(connectAs('bob'));
    whenComplete(second, () => second.grantPrincipal.addToPrincipalPolicy(connectAs('bob')));

    expect(dependenciesOf(stack, 'Second')).toContain(theOne(stack, POLICY)[0]);
  });

  test('are one policy, if the same is granted with and without a reason for cdk-nag', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const sendsTraces = { actions: ['xray:PutTraceSegments'], resources: ['*'] };
    aUser(stack, provider, 'First').grantPrincipal.addToPrincipalPolicy(
      explained(sendsTraces, { 'AwsSolutions-IAM5[Resource::*]': 'there are no others' }),
    );
    aUser(stack, provider, 'Second').grantPrincipal.addToPrincipalPolicy(new iam.PolicyStatement(sendsTraces));

    const [policy] = theOne(stack, POLICY);
    for (const name of ['First', 'Second']) expect(dependenciesOf(stack, name)).toContain(policy);
  });

  // Some seconds: this many is the point.
  test('fit into the quotas of a role and of a stack: 100 objects, and 200 resources with rights of their own', () => {
    const stack = aStack();
    const bucket = new s3.Bucket(stack, 'Bucket');
    for (let n = 0; n < 100; n += 1)
      new BucketObject(stack, `Object${n}`, {
        bucket,
        key: `config/service-${n}.json`,
        source: ObjectSource.json({ n }),
      });
    const provider = aProvider(stack);
    for (let n = 0; n < 200; n += 1)
      aUser(stack, provider, `User${n}`).grantPrincipal.addToPrincipalPolicy(connectAs(`user-${n}`));

    const resources = Object.values(resourcesOf(stack));
    const policies = resources.filter(({ Type }) => Type === POLICY);
    expect(resources.length).toBeLessThan(330);
    expect(policies.length).toBeLessThan(10);
    for (const { Properties } of policies) {
      expect(JSON.stringify(Properties.PolicyDocument).length).toBeLessThan(6_500);
    }
  });

  test('are an error that names the way out, when a role cannot hold them', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    for (let n = 0; n < 500; n += 1) provider.grantPrincipal.addToPrincipalPolicy(connectAs(`user-${n}`));

    expect(messageOf(() => resourcesOf(stack))).toBe(
      'Stack/Provider: The permissions of these resources do not fit into the policies of one role. Grant what many resources need once, ' +
        'for example with a common prefix in the ARN. Or move some resources to a second provider, which for a ready-made resource means setting functionId.',
    );
  });

  test('are the same error, when aspects grant one too many', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    whenComplete(provider, () => {
      for (let n = 0; n < 40; n += 1) provider.grantPrincipal.addToPrincipalPolicy(connectAs(`user-${n}`));
    });

    expect(messageOf(() => resourcesOf(stack))).toContain('do not fit into the policies of one role');
  });

  test('go into inline policies when a chain of resources needs more policies than the role has slots', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    let previous = aUser(stack, provider, 'First');
    for (let n = 0; n < 20; n += 1) {
      const statement = new iam.PolicyStatement({
        actions: ['secretsmanager:RotateSecret'],
        resources: [previous.getAttString('arn')],
      });
      previous = aUser(stack, provider, `Next${n}`);
      previous.grantPrincipal.addToPrincipalPolicy(statement);
    }

    // `Template` throws for a circular dependency.
    const template = Template.fromStack(stack);
    template.resourceCountIs(POLICY, 5);
    template.resourceCountIs('AWS::IAM::Policy', 15);
    for (let n = 0; n < 20; n += 1) {
      expect(dependenciesOf(stack, `Next${n}`).filter((id) => id.includes('Rights'))).toHaveLength(1);
    }
  });

  test('exist under the condition of their resource, even if an aspect sets it', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const condition = new CfnCondition(stack, 'Wanted', { expression: Fn.conditionEquals(Aws.REGION, 'eu-west-1') });
    const users = ['Always', 'Sometimes', 'Removed'].map((name) => aUser(stack, provider, name));
    for (const user of users.slice(0, 2)) user.grantPrincipal.addToPrincipalPolicy(connectAs(user.node.id));
    stack.node.tryRemoveChild('Removed');
    Aspects.of(stack.node.findChild('Sometimes')).add({
      visit: (node) => {
        if (CfnResource.isCfnResource(node)) node.cfnOptions.condition = condition;
      },
    });

    const policies = Object.values(Template.fromStack(stack).findResources(POLICY)).map(({ Condition, Properties }) => [
      Properties.PolicyDocument.Statement[0].Resource.split('/').pop(),
      Condition,
    ]);
    expect(Object.fromEntries(policies)).toStrictEqual({ Always: undefined, Sometimes: 'Wanted' });
  });
});

describe('a right lasts from the creation of what needs it to the end of its deletion', () => {
  const users = (names: Record<string, string>) => (stack: Stack) => {
    const provider = aProvider(stack);
    for (const [id, name] of Object.entries(names)) {
      aUser(stack, provider, name, id).grantPrincipal.addToPrincipalPolicy(connectAs(name));
    }
  };
  const WATCHED = /^(?:User|Other|ProviderRights)/;

  /** The policies by number, since their ids depend on what they allow. */
  function numbered(events: readonly string[]): string[] {
    const ids: string[] = [];
    return events.map((event) =>
      event.replace(/ProviderRights\w+/, (id) => {
        if (!ids.includes(id)) ids.push(id);
        return `Rights${ids.indexOf(id) + 1}`;
      }),
    );
  }

  test('when a resource is removed', async () => {
    const events = await playLife(WATCHED, users({ User: 'bob', Other: 'eve' }), users({ User: 'bob' }));

    expect(numbered(events).slice(-5)).toEqual([
      'CREATE Rights2',
      'DELETE Other',
      'DELETE Rights1',
      'DELETE User',
      'DELETE Rights2',
    ]);
  });

  test('when a resource is replaced by one of another name', async () => {
    const events = await playLife(WATCHED, users({ User: 'bob' }), users({ User: 'alice' }));

    expect(numbered(events)).toEqual([
      'CREATE Rights1',
      'CREATE User',
      'CREATE Rights2',
      'UPDATE User',
      'DELETE User',
      'DELETE Rights1',
      'DELETE User',
      'DELETE Rights2',
    ]);
  });

  test('when what the right is for is replaced by one of another name', async () => {
    const withBucket = (bucketName: string) => (stack: Stack) => {
      new s3.Bucket(stack, 'Bucket', { bucketName }).grantRead(aUser(stack, aProvider(stack), bucketName, 'User'));
    };

    const events = await playLife(WATCHED, withBucket('photos'), withBucket('pictures'));

    expect(numbered(events)).toEqual([
      'CREATE Rights1',
      'CREATE User',
      'CREATE Rights2',
      'UPDATE User',
      'DELETE User',
      'DELETE Rights1',
      'DELETE User',
      'DELETE Rights2',
    ]);
  });
});
