/** Runs the check on templates. The tests in template-file/ have the cases that need no function. */
import { existsSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { RuleName } from '../../../../../local';
import { skipAllBut } from '../../../check/support/run';
import { writeFiles } from '../../handler-file/write-files';
import { runCli } from '../../support/run-cli';

const only = (...rules: RuleName[]) =>
  Object.keys(skipAllBut(...rules) ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

/** Its handler ignores Updates. */
const TEMPLATE = `
Transform: AWS::Serverless-2016-10-31
Parameters:
  Folder: { Type: String }
  Stage: { Type: String, Default: test }
  Subnet: { Type: AWS::EC2::Subnet::Id }
Rules:
  InVpc:
    Assertions:
      - Assert: !Equals [!ValueOf [Subnet, VpcId], vpc-1]
Mappings:
  Stages:
    test: { Text: mapped }
Conditions:
  IsTest: !Equals [!Ref Stage, test]
Globals:
  Function:
    Runtime: nodejs22.x
    Environment:
      Variables:
        FOLDER: !Ref Folder
Resources:
  Queue:
    Type: AWS::SQS::Queue
    Properties: { QueueName: orders }
  Function:
    Type: AWS::Serverless::Function
    Properties:
      Handler: index.handler
      Timeout: 30
      VpcConfig: { SubnetIds: [!Ref Subnet], SecurityGroupIds: [!ImportValue group] }
      InlineCode: !Sub |
        const fs = require('fs');
        exports.handler = (event, context) => {
          const { Name, Text } = event.ResourceProperties;
          const file = \`\${!process.env.FOLDER}/\${!Name}\`;
          if (event.RequestType === 'Create') fs.writeFileSync(file, '\${Stage} é ' + Text);
          if (event.RequestType === 'Delete') fs.rmSync(file, { force: true });
          require('cfn-response').send(event, context, 'SUCCESS', {}, Name);
        };
  Note:
    Type: AWS::CloudFormation::CustomResource
    Condition: IsTest
    Properties:
      ServiceToken: !GetAtt Function.Arn
      Name: !Sub '\${AWS::StackName}-\${Queue.QueueName}'
      Text: !If [IsTest, !FindInMap [Stages, !Ref Stage, Text], other]
  Unrelated:
    Type: Custom::Unrelated
    Properties:
      ServiceToken: !ImportValue token
Outputs:
  AddedBySam:
    Description:
    Value: !GetAtt FunctionRole.Arn
`;

test('a template with a BOM and CRLF gives the handler its evaluated code, variables and properties', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'things-'));
  const file = writeFiles({ 'template.yml': `\uFEFF${TEMPLATE.replace(/\n/g, '\r\n')}` });

  const { code, stdout, stderr } = await runCli([
    ...['check', file, 'Note', '--parameters', `Folder=${folder}`, '--example', '{"Text":"changed"}'],
    ...['--env', `THINGS=${folder}`, '--observe', 'cat "$THINGS/template-orders"', ...only('update')],
  ]);

  expect(stdout + stderr).toMatch(/Broken rule "update"[^]*test é mapped/);
  expect([code, readdirSync(folder)]).toEqual([1, []]);
});

test('a repeated key is a warning on standard error, and its last value applies', async () => {
  const file = writeFiles({ 'a.yaml': 'Resources:\n  Thing:\n    Type: AWS::SQS::Queue\n    Type: Custom::Thing\n' });

  const { stdout, stderr } = await runCli(['check', file]);

  expect(stderr).toMatch(/^warning: .*a\.yaml: Line 3: .* line 4[^]*ServiceToken of Thing/);
  expect(stdout).toBe('');
});

test('a Java function in JSON with tabs, as PowerShell writes it, is a usage error', async () => {
  const Properties = { Runtime: 'java21', Handler: 'a', Role: 'arn:aws:iam::1:role/a', Code: { ZipFile: 'a' } };
  const Thing = { Type: 'Custom::Thing', Properties: { ServiceToken: { 'Fn::GetAtt': 'Function.Arn' } } };
  const Resources = { Function: { Type: 'AWS::Lambda::Function', Properties }, Thing };
  const file = writeFiles({ 'a.template': '' });
  writeFileSync(file, `\uFEFF${JSON.stringify({ Resources }, undefined, '\t')}`, 'utf16le');

  const { code, stderr } = await runCli(['check', file]);

  expect([code, stderr]).toEqual([2, expect.stringContaining('"java21" cannot run locally')]);
});

test('neither the notice nor a quoted log shows a NoEcho parameter or a secret variable, but a name is shown', async () => {
  const ZipFile = `exports.handler = (event, context) => {
    console.error(new Error([event.ResourceProperties.Serial, process.env.DB_PASSWORD, 'is rejected'].join(' ')));
    require('cfn-response').send(event, context, 'FAILED');
  };`;
  const Environment = { Variables: { DB_PASSWORD: 'hunter22' } };
  const properties = {
    ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] },
    Serial: { Ref: 'Serial' },
    SecretName: 'prod-db',
  };
  const Resources = {
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Runtime: 'nodejs22.x', Handler: 'index.handler', Timeout: 30, Code: { ZipFile }, Environment },
    },
    License: { Type: 'Custom::License', Properties: properties },
  };
  const file = writeFiles({
    'a.json': JSON.stringify({ Parameters: { Serial: { Type: 'String', NoEcho: true } }, Resources }),
  });

  const output = JSON.stringify(await runCli(['check', file, '--parameters', 'Serial=LIC-123']));

  expect(output).toMatch(/cannot look.*prod-db.*The handler logged: Error: \*\*\* \*\*\* is rejected/);
  expect(output).not.toMatch(/LIC-123|hunter22/);
});

test('the report shows no property that the stack flags as secret, and no member of one', async () => {
  const ZipFile = `exports.handler = (event, context) => {
    const { Login, Settings, Plan } = event.ResourceProperties;
    console.error(new Error([Login, JSON.parse(Settings).serial, Plan, 'is rejected'].join(' ')));
    require('cfn-response').send(event, context, 'FAILED');
  };`;
  const Properties = {
    ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] },
    Login: 'hunter22',
    Settings: '{"serial":"LIC-123"}',
    Plan: 'trial',
    PropertyTypes: '{"Login":"secret","Settings":"secret"}',
  };
  const Resources = {
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Runtime: 'nodejs22.x', Handler: 'index.handler', Timeout: 30, Code: { ZipFile } },
    },
    License: { Type: 'Custom::License', Properties },
  };

  const output = JSON.stringify(await runCli(['check', writeFiles({ 'a.json': JSON.stringify({ Resources }) })]));

  expect(output).toContain('*** *** trial is rejected');
  expect(output).not.toMatch(/LIC-123|hunter22/);
});

test.each(['Create', 'Delete'])(
  "a dependency's failed %s shows no NoEcho parameter, and no password of a URL",
  async (type) => {
    const ZipFile = `exports.handler = async ({ RequestType, ResponseURL, ResourceProperties: { Serial }, ...ids }) => {
    const Status = Serial && RequestType === '${type}' ? 'FAILED' : 'SUCCESS';
    const { StackId, RequestId, LogicalResourceId } = ids;
    const Reason = Serial + ' is not in ' + process.env.DATABASE_URL;
    const response = { Status, Reason, PhysicalResourceId: 'a', StackId, RequestId, LogicalResourceId };
    await fetch(ResponseURL, { method: 'PUT', body: JSON.stringify(response) });
  };`;
    const ServiceToken = { 'Fn::GetAtt': ['Function', 'Arn'] };
    const Resources = {
      Function: {
        Type: 'AWS::Lambda::Function',
        Properties: { Runtime: 'nodejs22.x', Handler: 'index.handler', Timeout: 30, Code: { ZipFile } },
      },
      License: { Type: 'Custom::License', Properties: { ServiceToken, Serial: { Ref: 'Serial' } } },
      Seat: { Type: 'Custom::Seat', Properties: { ServiceToken, License: { Ref: 'License' } } },
    };
    const file = writeFiles({
      'a.json': JSON.stringify({ Parameters: { Serial: { Type: 'String', NoEcho: true } }, Resources }),
    });
    const secrets = ['--parameters', 'Serial=LIC-123', '--env', 'DATABASE_URL=postgresql://app:hunter22@127.0.0.1/db'];

    const output = JSON.stringify(await runCli(['check', file, 'Seat', '--delete-dependencies', ...secrets]));

    expect(output).toContain('*** is not in postgresql://app:***@127.0.0.1/db');
    expect(output).not.toMatch(/LIC-123|hunter22/);
  },
);

test('an --observe that fails in an unknown way does not make the existing thing of a dependency seem new', async () => {
  const ZipFile = `const fs = require('fs');
    exports.handler = (event, context) => {
      const { Name } = event.ResourceProperties;
      const file = process.env.FOLDER + '/' + Name;
      if (event.RequestType === 'Delete') fs.rmSync(file, { force: true });
      else fs.writeFileSync(file, 'new');
      require('cfn-response').send(event, context, 'SUCCESS', {}, Name);
    };`;
  const ServiceToken = { 'Fn::GetAtt': ['Function', 'Arn'] };
  const Resources = {
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Runtime: 'nodejs22.x', Handler: 'index.handler', Timeout: 30, Code: { ZipFile } },
    },
    Parent: { Type: 'Custom::Note', Properties: { ServiceToken, Name: 'parent' } },
    Child: { Type: 'Custom::Note', Properties: { ServiceToken, Name: 'child', Parent: { Ref: 'Parent' } } },
  };
  const file = writeFiles({ 'a.json': JSON.stringify({ Resources }), parent: 'precious' });
  const folder = dirname(file);
  const observe = '[ "$(cat "$FOLDER/$PHYSICAL_ID" 2>/dev/null)" = new ] && echo new || exit 9';

  const result = await runCli(['check', file, 'Child', '--env', `FOLDER=${folder}`, '--observe', observe, ...only()]);

  expect(result.stdout + result.stderr).toMatch(/cannot look for the things of[^]*Parent .* got no Delete/);
  expect([result.code, existsSync(join(folder, 'parent'))]).toEqual([0, true]);
});

test('the existing thing of a dependency is not deleted through an example that names it', async () => {
  const ZipFile = `const fs = require('fs');
    exports.handler = (event, context) => {
      const id = event.PhysicalResourceId ?? event.ResourceProperties.Key ?? require('crypto').randomUUID();
      const file = process.env.FOLDER + '/' + id;
      if (event.RequestType === 'Delete') fs.rmSync(file, { force: true });
      else fs.writeFileSync(file, 'new');
      require('cfn-response').send(event, context, 'SUCCESS', {}, id);
    };`;
  const ServiceToken = { 'Fn::GetAtt': ['Function', 'Arn'] };
  const Resources = {
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Runtime: 'nodejs22.x', Handler: 'index.handler', Timeout: 30, Code: { ZipFile } },
    },
    Parent: { Type: 'Custom::Note', Properties: { ServiceToken, Key: 'parent' } },
    Child: { Type: 'Custom::Note', Properties: { ServiceToken, Parent: { Ref: 'Parent' } } },
  };
  const file = writeFiles({ 'a.json': JSON.stringify({ Resources }), parent: 'precious' });
  const folder = dirname(file);
  const observe = '[ "$(cat "$FOLDER/$PHYSICAL_ID" 2>/dev/null)" = new ] && echo new || exit 9';
  const options = ['--env', `FOLDER=${folder}`, '--observe', observe, '--example', '{"Key":"parent"}'];

  const result = await runCli(['check', file, 'Child', ...options, ...only()]);

  expect(result.stdout + result.stderr).toContain('"parent"');
  expect(existsSync(join(folder, 'parent'))).toBe(true);
});
