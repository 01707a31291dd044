/** What the function may ask CloudFormation. It needs the responses to keep a thing that is adopted or still in use. */
import { NestedStack } from 'aws-cdk-lib';
import { AwsCall, type AwsCallProps } from '../../../src';
import { listPermissions } from '../composition/support';
import { aStack } from '../support';

const aCall = (action: string) => ({ service: 'SSM', action, parameters: { Name: 'shop' }, resources: ['arn:shop'] });
const put = aCall('putParameter');
const adopt = { ...put, ignoreErrorCodesMatching: 'ParameterAlreadyExists' };
const onDelete = aCall('deleteParameter');

const OWN_STATUS = 'DescribeStacks of its own stack';
const ROOT_STATUS = 'DescribeStacks of the root stack';
const HOLDERS = ['GetTemplate of its own stack', 'ListStackResources of its own stack'];

test.each<[string, AwsCallProps, string[]]>([
  ['without onDelete may read only the status of its own stack', { onCreate: adopt }, [OWN_STATUS]],
  ['with onDelete may also look for other holders of its thing', { onCreate: put, onDelete }, [OWN_STATUS, ...HOLDERS]],
  [
    'with only onDelete may also read the status of the root stack',
    { onDelete },
    [OWN_STATUS, ROOT_STATUS, ...HOLDERS],
  ],
  [
    'whose onCreate may adopt a thing may also read the status of the root stack',
    { onCreate: adopt, onUpdate: put, onDelete },
    [OWN_STATUS, ROOT_STATUS, ...HOLDERS],
  ],
  [
    'whose onUpdate may adopt a thing may also read the status of the root stack',
    { onUpdate: adopt, onDelete },
    [OWN_STATUS, ROOT_STATUS, ...HOLDERS],
  ],
  [
    'whose expect may accept an entry may also read the status of the root stack',
    { onCreate: { ...put, expect: [] }, onDelete },
    [OWN_STATUS, ROOT_STATUS, ...HOLDERS],
  ],
])('in a nested stack, a call %s', (_rule, props, expected) => {
  const call = new AwsCall(new NestedStack(aStack(), 'Nested'), 'Call', props);

  const permissions = listPermissions(call).filter((permission) => permission.includes('cloudformation:'));

  expect(permissions.map(describeQuery).sort()).toEqual([...expected].sort());
});

/** A nested stack receives the ID of the root stack as a parameter. */
function describeQuery(permission: string): string {
  const [action, resource] = JSON.parse(permission);
  const isRoot = /^referencetoStack.*StackId/.test(resource.Ref);
  const stack =
    resource.Ref === 'AWS::StackId' ? 'its own stack' : isRoot ? 'the root stack' : JSON.stringify(resource);
  return `${action.replace('cloudformation:', '')} of ${stack}`;
}
