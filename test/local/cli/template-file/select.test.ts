/** What the check keeps of a template, and which templates it rejects. */
import { dirname, join } from 'node:path';
import { parseCommandLine } from '../../../../local/cli/arguments/command-line';
import { listUnconditionalAttributes } from '../../../../local/cli/template-file/extract';
import { readTemplateFile } from '../../../../local/cli/template-file/read';
import { selectResource } from '../../../../local/cli/template-file/select';
import { toMembers } from '../../../../local/cloudformation/template/value';
import { writeFiles } from '../handler-file/write-files';
import { runCli } from '../support/run-cli';

const FILE = writeFiles({
  'template.yaml': '',
  'global/index.py': '',
  'global/index.js': '',
  'own/index.py': '',
  'global/package/__init__.py': '',
  'global/v1.0/app.mjs': '',
  'global/typed.ts': '',
  'code.zip': '',
});
const PROGRAM = { Runtime: 'python3.13', Handler: 'index.handler' };
const SAM = { Transform: 'AWS::Serverless-2016-10-31' };
const TOKEN = { 'Fn::GetAtt': ['Function', 'Arn'] };

const aFunction = (more: object = {}) => ({
  Type: 'AWS::Lambda::Function',
  Properties: { ...PROGRAM, Code: { ZipFile: 'pass' }, ...more },
});
const aThing = (more: object = {}) => ({ Type: 'Custom::Thing', Properties: { ServiceToken: TOKEN, ...more } });
const aTemplate = (Resources: object = {}, more: object = {}) => ({
  Resources: { Function: aFunction(), Thing: aThing(), ...Resources },
  ...more,
});

function select(template: object | string, ...words: readonly string[]) {
  const command = parseCommandLine(['check', FILE, ...words]);
  if (command.command !== 'check') throw new Error('Expected a check.');
  const source = typeof template === 'string' ? template : JSON.stringify(template);
  return selectResource(readTemplateFile(Buffer.from(source)), command).extract;
}

const listKeys = (section: Parameters<typeof toMembers>[0]) => Object.keys(toMembers(section)).sort();

test('only what the resource needs is kept, which excludes the role and the network of its function', () => {
  const template = aTemplate(
    {
      Function: aFunction({
        Role: { 'Fn::ImportValue': 'role' },
        VpcConfig: { SubnetIds: { Ref: 'Subnets' } },
        Environment: { Variables: { TABLE: { 'Fn::Sub': '${Table.Arn}/${!Instance}' } } },
      }),
      Thing: { ...aThing({ Size: { 'Fn::If': ['IsLarge', 2, 1] } }), DependsOn: 'Queue' },
      Table: { Type: 'AWS::DynamoDB::Table' },
      Queue: { Type: 'AWS::SQS::Queue' },
      Retries: { Type: 'AWS::Lambda::EventInvokeConfig', Properties: { FunctionName: { Ref: 'Function' } } },
      Instance: { Type: 'AWS::EC2::Instance', Condition: 'HasKey' },
    },
    {
      Parameters: { Subnets: { Type: 'String' }, Key: { Type: 'String' }, Stage: { Type: 'String', Default: 'a' } },
      Conditions: {
        IsLarge: { 'Fn::Not': [{ Condition: 'IsTest' }] },
        IsTest: { 'Fn::Equals': [{ Ref: 'Stage' }, 'test'] },
        HasKey: { 'Fn::Equals': [{ Ref: 'Key' }, ''] },
      },
    },
  );

  const { Resources, Parameters, Conditions } = select(template);

  expect([Resources, Parameters, Conditions].map(listKeys)).toEqual([
    ['Function', 'Queue', 'Retries', 'Table', 'Thing'],
    ['Stage'],
    ['IsLarge', 'IsTest'],
  ]);
});

test('an attribute that a removed resource reads still counts as read', () => {
  const Reader = { Type: 'AWS::SQS::Queue', Properties: { QueueName: { 'Fn::Sub': '${Thing.Name}' } } };

  const { Outputs } = select(aTemplate({ Reader }));

  expect(Object.values(toMembers(Outputs))).toEqual([{ Value: { 'Fn::GetAtt': ['Thing', 'Name'] } }]);
});

test('an attribute is required only if the template reads it outside any Condition and Fn::If', () => {
  const read = (name: string) => ({ 'Fn::GetAtt': ['Thing', name] });
  const Resources = {
    Always: { Properties: { Name: read('Name'), Size: { 'Fn::If': ['IsOn', read('WhenOn'), read('WhenOff')] } } },
    Sometimes: { Condition: 'IsOn', Properties: { Name: read('Name'), Size: read('Size') } },
    Policy: { Properties: { Statement: [{ Condition: { StringEquals: { key: read('InPolicy') } } }] } },
  };
  const Outputs = {
    Url: { Value: { 'Fn::Sub': '${Thing.Url}' } },
    Port: { Condition: 'IsOn', Value: read('Port') },
    'Fn::ForEach::Zones': ['Zone', ['a'], { 'Zone${Zone}': { Condition: 'IsOn', Value: read('InLoop') } }],
  };

  expect(listUnconditionalAttributes({ Resources, Outputs }, 'Thing')).toEqual(['Name', 'InPolicy', 'Url']);
});

test("a SAM function gets its inline code, and the template's globals below its own settings", () => {
  const Properties = {
    InlineCode: 'pass',
    Timeout: 9,
    Environment: { Variables: { A: 'own' } },
    Layers: [{ Ref: 'L' }],
  };
  const Globals = { Function: { ...PROGRAM, Timeout: 3, Environment: { Variables: { A: 'global', B: 'global' } } } };
  const template = aTemplate(
    { Function: { Type: 'AWS::Serverless::Function', Properties }, L: { Type: 'AWS::Serverless::LayerVersion' } },
    { Transform: 'AWS::Serverless-2016-10-31', Globals },
  );

  expect(select(template).Resources).toEqual({
    Function: aFunction({ Timeout: 9, Environment: { Variables: { A: 'own', B: 'global' } }, Layers: ['layer'] }),
    Thing: aThing(),
  });
});

test.each<[string, object]>([
  ['an alias', { Via: { Type: 'AWS::Lambda::Alias', Properties: { FunctionName: { Ref: 'Function' } } } }],
  ['a topic', { Via: { Type: 'AWS::SNS::Topic', Properties: { Subscription: [{ Endpoint: TOKEN }] } } }],
  [
    'a subscription',
    {
      Via: { Type: 'AWS::SNS::Topic' },
      Subscription: { Type: 'AWS::SNS::Subscription', Properties: { TopicArn: { Ref: 'Via' }, Endpoint: TOKEN } },
    },
  ],
])('the function is found through %s', (_, route) => {
  const { Resources } = select(aTemplate({ ...route, Thing: aThing({ ServiceToken: { Ref: 'Via' } }) }));

  expect(listKeys(Resources)).toEqual(['Function', 'Thing', ...Object.keys(route)].sort());
});

test('a function with code in S3 is accepted if the resource only refers to it', () => {
  const Target = aFunction({ Code: { S3Bucket: 'a', S3Key: 'b' } });

  expect(listKeys(select(aTemplate({ Target, Thing: aThing({ Name: { Ref: 'Target' } }) })).Resources)).toContain(
    'Target',
  );
});

const SWITCHED = aTemplate(
  { Thing: { ...aThing(), Condition: 'IsOn' } },
  {
    Parameters: { On: { Type: 'String', Default: 'no', AllowedValues: ['yes', 'no'] } },
    Conditions: { IsOn: { 'Fn::Equals': [{ Ref: 'On' }, 'yes'] } },
  },
);
const SEVERAL = aTemplate({ Other: { ...aThing(), Type: 'AWS::CloudFormation::CustomResource' } });
const NAMED = aTemplate({ Thing: aThing({ Name: { Ref: 'Name' } }) }, { Parameters: { Name: { Type: 'String' } } });

test.each<[object, RegExp, string[]]>([
  [SEVERAL, /several custom resources.*one of \[Thing, Other\]/, ['Other']],
  [NAMED, /Pass --parameters Name=VALUE/, ['--parameters', 'Name=a']],
  [SWITCHED, /condition IsOn is false.*--parameters/, ['--parameters', 'On=yes']],
])('error %# names the arguments with which the template is accepted', (template, message, words) => {
  expect(() => select(template)).toThrow(message);
  expect(listKeys(select(template, ...words).Resources)).toContain('Function');
});

test.each<[string, object, string[], RegExp]>([
  ['an unknown resource', aTemplate(), ['Function'], /no custom resource "Function".*\[Thing\]/],
  ['no custom resource', { Resources: { Function: aFunction() } }, [], /has no custom resource/],
  ['an unknown parameter', NAMED, ['--parameters', 'Nmae=a'], /no parameters \[Nmae\]. It has \[Name\]/],
  ['a value that is not allowed', SWITCHED, ['--parameters', 'On=1'], /AllowedValues/],
  ['a macro', aTemplate({}, { Transform: ['Count'] }), [], /transform Count .*--template-stage Processed/],
  ['code in S3', aTemplate({ Function: aFunction({ Code: { S3Key: 'a' } }) }), [], /no inline code.*handler's file/],
  ["SAM's CodeUri", aTemplate({ Function: { Type: 'AWS::Serverless::Function' } }), [], /no inline code/],
  [
    "SAM's CodeUri, before the layer and the import that no edit would make usable",
    {
      Resources: {
        Layer: { Type: 'AWS::Serverless::LayerVersion' },
        Function: {
          Type: 'AWS::Serverless::Function',
          Properties: { Environment: { Variables: { A: { 'Fn::ImportValue': 'a' } } } },
        },
        Thing: aThing({ Layer: { Ref: 'Layer' } }),
      },
    },
    [],
    /no inline code.*handler's file/,
  ],
  ['a foreign provider', aTemplate({ Thing: aThing({ ServiceToken: 'arn' }) }), [], /leads to no function/],
  ['an import', aTemplate({ Thing: aThing({ Name: { 'Fn::ImportValue': 'db' } }) }), [], /imports \[db\].*In a copy/],
  [
    'a resource that SAM would add',
    aTemplate({ Thing: aThing({ Api: { Ref: 'ServerlessRestApi' } }) }, SAM),
    [],
    /Unresolved.*\n.*In a copy/,
  ],
  ['a loop', aTemplate({ 'Fn::ForEach::A': [] }), [], /Fn::ForEach::A does not run locally.*Processed/],
  [
    'a resource that only SAM can create',
    aTemplate({ Table: { Type: 'AWS::Serverless::SimpleTable' }, Thing: aThing({ Name: { Ref: 'Table' } }) }),
    [],
    /needs Table \(AWS::Serverless::SimpleTable\)/,
  ],
])('%s is rejected with its cause', (_, template, words, message) => {
  expect(() => select(template, ...words)).toThrow(message);
});

const aSamFunction = (more: object = {}) => ({
  Type: 'AWS::Serverless::Function',
  Properties: { ...PROGRAM, ...more },
});
const NODE = { Runtime: 'nodejs22.x' };
const BUILT = { Metadata: { BuildMethod: 'makefile' } };

test.each<[string, object]>([
  ['the CodeUri of the globals', aSamFunction()],
  ['the Code of a plain function', aFunction({ Code: 'own' })],
  ['an absolute path', aSamFunction({ CodeUri: join(dirname(FILE), 'own') })],
  ['a Python handler with dots', aSamFunction({ CodeUri: '.', Handler: 'own.index.handler' })],
  ['a Python handler with a slash', aSamFunction({ CodeUri: './', Handler: 'own/index.handler' })],
  ['a Python package', aSamFunction({ Handler: 'package.handler' })],
  ['a Node.js handler below a folder with a dot', aSamFunction({ ...NODE, Handler: './v1.0/app.handler' })],
  ['a runtime that an intrinsic function selects', aSamFunction({ Runtime: { 'Fn::Sub': 'python3.13' } })],
])('a local folder runs with its template: %s', (_, Function) => {
  const { Resources } = select(aTemplate({ Function }, { Globals: { Function: { CodeUri: 'global' } } }));

  expect(Resources).toMatchObject({ Function: { Properties: { Code: { S3Key: expect.any(String) } } } });
});

test.each<[string, object, RegExp]>([
  [
    'Python with a BuildMethod',
    { ...aSamFunction(), ...BUILT },
    /has a BuildMethod.*global.index\.py" --handler handler/,
  ],
  ['Node.js with a BuildMethod', { ...aSamFunction(NODE), ...BUILT }, /global.index\.js"/],
  ['TypeScript', aSamFunction({ ...NODE, Handler: 'typed.run' }), /global.typed\.ts" --handler run/],
  ['variables', { ...aSamFunction({ Environment: { Variables: { A: 'b' } } }), ...BUILT }, /\n.*--env A=VALUE/],
  ['a folder without the handler', aSamFunction({ Handler: 'other.run' }), /no local folder has the file/],
  ['a URI of S3', aSamFunction({ CodeUri: 's3://releases/a.zip' }), /no local folder has the file/],
  ['a zip file', aSamFunction({ CodeUri: 'code.zip' }), /no local folder has the file/],
  ['a plain function with code in S3', aFunction({ Code: { S3Key: 'a' } }), /check index\.py --example/],
])("for other code, the error names the function's own file: %s", (_, Function, message) => {
  const Globals = { Function: { CodeUri: 'global' } };

  expect(() => select(aTemplate({ Function }, { Globals }))).toThrow(message);
});

const IN_S3 = { S3Bucket: 'releases', S3Key: 'a.zip' };
const NO_VALUE = { Ref: 'AWS::NoValue' };
const ifOn = (whenOn: unknown, otherwise: unknown) => ({ 'Fn::If': ['IsOn', whenOn, otherwise] });
/** Its parameter has no default. */
const aSwitched = (Resources: object) =>
  aTemplate(Resources, {
    Parameters: { On: { Type: 'String' } },
    Conditions: { IsOn: { 'Fn::Equals': [{ Ref: 'On' }, 'yes'] } },
  });

test.each<[string, object, RegExp]>([
  ['code in S3', { Function: aFunction({ Code: { S3Bucket: { Ref: 'On' } } }) }, /no inline code/],
  ['code in S3 in both branches', { Function: aFunction({ Code: ifOn(IN_S3, IN_S3) }) }, /no inline code/],
  [
    'code in S3 for a resource with a condition',
    { Function: aFunction({ Code: IN_S3 }), Thing: { ...aThing(), Condition: 'IsOn' } },
    /no inline code/,
  ],
  ['a token that is a parameter', { Thing: aThing({ ServiceToken: { Ref: 'On' } }) }, /leads to no function/],
  ['an import', { Thing: aThing({ Name: { 'Fn::ImportValue': { Ref: 'On' } } }) }, /imports/],
  [
    'a nested stack',
    { Nested: { Type: 'AWS::CloudFormation::Stack' }, Thing: { ...aThing({ A: { Ref: 'On' } }), DependsOn: 'Nested' } },
    /needs Nested/,
  ],
])('%s is reported before a missing parameter, which cannot help', (_, resources, message) => {
  expect(() => select(aSwitched(resources))).toThrow(message);
});

test.each<[string, object, RegExp]>([
  ['the code', { Function: aFunction({ Code: ifOn({ ZipFile: 'pass' }, IN_S3) }) }, /no inline code.*\n.*--parameters/],
  [
    'a member of the code',
    { Function: aFunction({ Code: { ZipFile: ifOn('pass', NO_VALUE), S3Key: ifOn(NO_VALUE, 'a.zip') } }) },
    /no inline code/,
  ],
  [
    'the function',
    { Other: aFunction({ Code: IN_S3 }), Thing: aThing({ ServiceToken: ifOn(TOKEN, { 'Fn::GetAtt': 'Other.Arn' }) }) },
    /Other has no inline code/,
  ],
  ['an import', { Thing: aThing({ Name: ifOn('a', { 'Fn::ImportValue': 'db' }) }) }, /imports \[db\]/],
])('if a condition selects %s, only its branch counts', (_, resources, message) => {
  const template = aSwitched(resources);

  expect(() => select(template)).toThrow(/Pass --parameters On=VALUE/);
  expect(() => select(template, '--parameters', 'On=no')).toThrow(message);
  expect(listKeys(select(template, '--parameters', 'On=yes').Resources)).toContain('Thing');
});

test('a nested stack whose condition is false is no obstacle', () => {
  const Nested = { Type: 'AWS::CloudFormation::Stack', Condition: 'IsOn' };
  const template = aSwitched({ Nested, Thing: { ...aThing(), DependsOn: 'Nested' } });

  expect(() => select(template, '--parameters', 'On=no')).not.toThrow();
  expect(() => select(template, '--parameters', 'On=yes')).toThrow(/needs Nested/);
});

test.each<[string, object, object]>([
  ['a misspelled reference without SAM', { Ref: 'Tabel' }, {}],
  ['a misspelled condition with SAM', ifOn(1, 2), SAM],
])('%s gets no advice about SAM', (_, Name, more) => {
  expect(() => select(aTemplate({ Thing: aThing({ Name }) }, more))).toThrow(/Unresolved.*\nCorrect the template\.$/);
});

test.each<[string, string, number]>([
  ['Name: a', 'Name: !Ref Tabel', 14],
  ['Name: a', 'Name: !GetAtt Function', 14],
  ['Name: a', 'Name: !Sub [a]', 14],
  ['Name: a', 'Name: !If [IsOf, 1, 2]', 14],
  ['Name: a', 'Name: !Join\n        - ""\n        - - a\n          - !Sub ${Tabel}', 17],
  ['[a, a]', '[a, !Ref Stag]', 2],
  ['[a, a]', '[a, b]', 11],
  ['ZipFile', 'S3Key', 8],
  ['Function.Arn', 'Fucntion.Arn', 13],
])('if "%s" becomes %j, the error names line %d', (before, after, line) => {
  const template = `Conditions:
  IsOn: !Equals [a, a]
Resources:
  Function:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.13
      Code: { ZipFile: pass }
  Thing:
    Type: Custom::Thing
    Condition: IsOn
    Properties:
      ServiceToken: !GetAtt Function.Arn
      Name: a
`;

  expect(() => select(template.replace(before, after))).toThrow(new RegExp(`^Line ${line}: `));
});

test.each<[string[], RegExp]>([
  [['missing.yaml'], /"missing.yaml" does not exist/],
  [[FILE], /has no Resources/],
  [[FILE, 'Stack', 'Thing'], /has no stack name/],
  [[FILE, '--handler', 'main'], /--handler applies only to a handler file/],
  [[FILE, '--style', 'direct'], /--style applies only/],
  [[FILE, '--is-complete', 'poll'], /--is-complete applies only/],
  [[FILE, '--resource-type', 'Custom::A'], /--resource-type applies only/],
])('arguments %# are a usage error', async (words, message) => {
  expect(await runCli(['check', ...words])).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(message) });
});
