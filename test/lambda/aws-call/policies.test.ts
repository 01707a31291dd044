/** IAM's percent-encoded policy documents. */
import { aResource, useSimulatedAws } from './support';
import { succeeded } from '../../../local';

const aws = useSimulatedAws();

const POLICY = JSON.stringify({ Statement: [{ Effect: 'Allow', Resource: 'a+b %20 c' }] });
const ENCODED = encodeURIComponent(POLICY);
const TRUST = 'Role.AssumeRolePolicyDocument';
const getRole = { service: 'iam', action: 'GetRole', parameters: { RoleName: 'reader' } };

test.each([ENCODED, POLICY])('the document %s reaches the outputs as JSON, and other fields stay', async (document) => {
  aws.respond = () => ({ Role: { AssumeRolePolicyDocument: document, Description: '%41' } });
  const outputPaths = [TRUST, `${TRUST}.Statement.0.Effect`, 'Role.Description'];

  const { outputs } = succeeded(await aResource().create({ read: { ...getRole, outputPaths } }));

  expect(Object.values(outputs)).toEqual([POLICY, 'Allow', '%41']);
});

test('every page of a list is decoded', async () => {
  const Roles = { member: { AssumeRolePolicyDocument: ENCODED } };
  aws.respond = ({ parameters }) => ({ Roles, IsTruncated: !parameters.Marker, Marker: 'next' });
  const outputPaths = ['Roles.*.AssumeRolePolicyDocument.Statement.0.Effect'];

  const { outputs } = succeeded(
    await aResource().create({ read: { service: 'iam', action: 'ListRoles', outputPaths } }),
  );

  expect(JSON.stringify(outputs).match(/Allow/g)).toHaveLength(2);
});

test('a physical ID, expect and waitFor still read the encoded document', async () => {
  aws.respond = () => ({ Role: { AssumeRolePolicyDocument: ENCODED } });
  const check = { path: TRUST, values: [ENCODED] };
  const create = { ...getRole, physicalResourceIdPath: TRUST, expect: [check], waitFor: { ...getRole, ...check } };

  const { physicalResourceId, outputs } = succeeded(await aResource().create({ create, outputPaths: [TRUST] }));

  expect([physicalResourceId, outputs]).toEqual([expect.stringContaining(ENCODED), { [TRUST]: POLICY }]);
});

test('an AwsCustomResource that remains still gets the encoded document, and accepts a failed entry', async () => {
  aws.respond = () => ({ Role: { AssumeRolePolicyDocument: ENCODED }, Failed: { member: { Code: 'InternalError' } } });
  const publish = { service: 'SNS', action: 'publishBatch', parameters: { PublishBatchRequestEntries: [] } };

  const role = await aResource().create({ Create: JSON.stringify(getRole) });
  const batch = await aResource().create({ Create: JSON.stringify(publish) });

  expect([role.outputs[TRUST], batch.status]).toEqual([ENCODED, 'SUCCESS']);
});
