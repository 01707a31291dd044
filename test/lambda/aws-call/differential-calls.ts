/** Calls over every protocol and parameter type of the AWS SDK, for differential.slow.test.ts. */
import { Aws } from 'aws-cdk-lib';
import { PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';

export type Call = readonly [service: string, action: string, parameters: Record<string, unknown>];

const TIME = '2030-01-02T03:04:05.000Z';
const TOKEN = 'a-client-token-of-at-least-32-characters';
const TEXT = 'größe <a href="x">&amp;</a> +%/?= \u{1F600}';
const PARTNER = 'partnercentral-revenue-measurement';

/** What `Ref` returns in this test: a string, as for every token. */
export const REFS: Readonly<Record<string, string>> = { 'AWS::AccountId': '7', 'AWS::Region': 'table' };
const [NUMERIC_TOKEN, NAME_TOKEN] = [Aws.ACCOUNT_ID, Aws.REGION];

export const CALLS: Readonly<Record<string, readonly Call[]>> = {
  awsJson1_0: [
    [
      'DynamoDB',
      'putItem',
      {
        TableName: 't',
        Item: { s: { S: TEXT }, n: { N: '1.50' }, b: { B: 'bytes' }, f: { BOOL: false }, z: { NULL: true } },
      },
    ],
    [
      'DynamoDB',
      'putItem',
      { TableName: 't', Item: { m: { M: { l: { L: [{ SS: ['a', ''] }, { BS: ['a', 'b'] }, { L: [] }] } } } } },
    ],
    [
      'DynamoDB',
      'batchWriteItem',
      { RequestItems: { [NAME_TOKEN]: [{ DeleteRequest: { Key: { id: { S: 'a' } } } }], other: [] } },
    ],
    [
      'DynamoDB',
      'updateTable',
      { TableName: 't', ProvisionedThroughput: { ReadCapacityUnits: NUMERIC_TOKEN, WriteCapacityUnits: '8' } },
    ],
    ['DynamoDB', 'exportTableToPointInTime', { TableArn: 'arn', S3Bucket: 'b', ExportTime: TIME, ClientToken: TOKEN }],
    [
      'StepFunctions',
      'startExecution',
      { stateMachineArn: 'arn', input: JSON.stringify({ a: [1, true, null], b: NAME_TOKEN }) },
    ],
  ],
  awsJson1_1: [
    ['SecretsManager', 'putSecretValue', { SecretId: 's', SecretBinary: TEXT, ClientRequestToken: TOKEN }],
    [
      'secrets-manager',
      'CreateSecret',
      {
        Name: 'n',
        Description: '',
        Tags: [{ Key: 'k', Value: 'true' }],
        KmsKeyId: undefined,
        ClientRequestToken: TOKEN,
      },
    ],
    [
      '@aws-sdk/client-secrets-manager',
      'DeleteSecretCommand',
      { SecretId: new PhysicalResourceIdReference(), RecoveryWindowInDays: 7, ForceDeleteWithoutRecovery: false },
    ],
    ['SecretsManager', 'updatesecret', { SecretId: '007', Description: null, ClientRequestToken: TOKEN }],
  ],
  restJson1: [
    [
      'Lambda',
      'invoke',
      {
        FunctionName: 'arn:aws:lambda:eu-west-1:1:function:f',
        Qualifier: '$LATEST',
        InvocationType: 'Event',
        Payload: JSON.stringify({ TEXT }),
      },
    ],
    [
      'Lambda',
      'updateFunctionConfiguration',
      { FunctionName: 'f', Timeout: NUMERIC_TOKEN, Environment: { Variables: { A: '1', B: 'false' } }, Layers: [] },
    ],
    [
      'Lambda',
      'updateAlias',
      { FunctionName: 'f', Name: 'live', RoutingConfig: { AdditionalVersionWeights: { 2: 0.0001, 3: '0.5' } } },
    ],
    [
      'Lambda',
      'createEventSourceMapping',
      { FunctionName: 'f', StartingPositionTimestamp: new Date(TIME), Enabled: true, MaximumRetryAttempts: -1 },
    ],
    ['Lambda', 'untagResource', { Resource: 'arn:f', TagKeys: ['a b', 'c&d'] }],
    ['Lambda', 'publishLayerVersion', { LayerName: 'l', Content: { ZipFile: 'PK' } }],
    ['Lambda', 'listFunctions', { MaxItems: NUMERIC_TOKEN }],
  ],
  restXml: [
    [
      'S3',
      'putObject',
      { Bucket: 'bucket', Key: `a/${TEXT}`, Body: TEXT, Metadata: { one: '1' }, Expires: TIME, BucketKeyEnabled: true },
    ],
    [
      'S3',
      'putObjectRetention',
      { Bucket: 'bucket', Key: 'k', Retention: { Mode: 'GOVERNANCE', RetainUntilDate: TIME } },
    ],
    [
      'S3',
      'putBucketLifecycleConfiguration',
      {
        Bucket: 'bucket',
        LifecycleConfiguration: {
          Rules: [
            {
              Status: 'Enabled',
              Filter: { ObjectSizeGreaterThan: 500_000_000_000 },
              Expiration: { Days: NUMERIC_TOKEN },
            },
          ],
        },
      },
    ],
    ['S3', 'deleteObjects', { Bucket: 'bucket', Delete: { Objects: [{ Key: TEXT }, { Key: 'b' }], Quiet: true } }],
    ['S3', 'getObject', { Bucket: 'bucket', Key: 'k', IfModifiedSince: Date.parse(TIME), PartNumber: 1 }],
    [
      'CloudFront',
      'createInvalidation',
      {
        DistributionId: 'D',
        InvalidationBatch: { CallerReference: 'r', Paths: { Quantity: 2, Items: ['/*', '/a&b'] } },
      },
    ],
  ],
  awsQuery: [
    [
      'IAM',
      'createRole',
      {
        RoleName: 'r',
        AssumeRolePolicyDocument: '{"a":1}',
        MaxSessionDuration: '3600',
        Tags: [{ Key: 'k', Value: TEXT }],
      },
    ],
    ['IAM', 'updateAccountPasswordPolicy', { RequireSymbols: false, MinimumPasswordLength: 14 }],
    ['IAM', 'listAccountAliases', {}],
    [
      'SNS',
      'publish',
      {
        TopicArn: 'arn',
        Message: TEXT,
        MessageAttributes: { [NAME_TOKEN]: { DataType: 'Binary', BinaryValue: 'bytes' } },
      },
    ],
    [
      'CloudFormation',
      'updateStack',
      { StackName: 's', NotificationARNs: [], Parameters: [{ ParameterKey: 'k', UsePreviousValue: true }] },
    ],
  ],
  ec2Query: [
    [
      'EC2',
      'describeManagedPrefixLists',
      { Filters: [{ Name: 'name', Values: ['a', 'b'] }], MaxResults: NUMERIC_TOKEN },
    ],
    ['EC2', 'modifyVpcAttribute', { VpcId: 'vpc-1', EnableDnsHostnames: { Value: true } }],
    ['EC2', 'importKeyPair', { KeyName: 'k', PublicKeyMaterial: 'ssh-ed25519 AAAA' }],
    ['EC2', 'enableImageDeprecation', { ImageId: 'ami-1', DeprecateAt: TIME }],
  ],
  rpcv2Cbor: [
    [PARTNER, 'tagResource', { resourceArn: 'arn', tags: [{ Key: 'k', Value: TEXT }] }],
    [PARTNER, 'listRevenueAttributions', { Catalog: 'AWS', Identifiers: ['a'], MaxResults: 5 }],
  ],
};

/** The intended differences, which the manual lists: what each handler has in its request. */
export const DIFFERENCES: readonly (readonly [name: string, call: Call, theirs: string, ours: string])[] = [
  [
    'a string in a boolean field',
    ['SecretsManager', 'deleteSecret', { SecretId: 's', ForceDeleteWithoutRecovery: 'false' }],
    ':"false"',
    ':false',
  ],
  [
    'a number in a string field',
    ['DynamoDB', 'putItem', { TableName: 't', Item: { n: { N: 1 } } }],
    '"N":""',
    '"N":"1"',
  ],
  // 0xc1 is CBOR's tag for a timestamp.
  [
    'a timestamp in a service that is newer than aws-cdk-lib',
    [PARTNER, 'listRevenueAttributions', { Catalog: 'AWS', CreatedAfter: TIME }],
    TIME,
    '\xc1',
  ],
  [
    'a timestamp in seconds',
    ['EC2', 'enableImageDeprecation', { ImageId: 'a', DeprecateAt: 1_893_553_445 }],
    '1970-01-22',
    '2030-01-02',
  ],
  [
    'a Buffer',
    [
      'SecretsManager',
      'putSecretValue',
      { SecretId: 's', SecretBinary: Buffer.from([0xff, 0, 0x80]), ClientRequestToken: TOKEN },
    ],
    'SecretId',
    '"/wCA"',
  ],
  [
    'the physical ID inside a string',
    ['SecretsManager', 'describeSecret', { SecretId: `of-${new PhysicalResourceIdReference()}` }],
    'of-PHYSICAL:RESOURCEID:',
    'of-the-id',
  ],
];
