/** Which values the check masks. check-template.integration.test.ts shows that its output hides them. */
import { App, CfnParameter, CfnResource, Stack } from 'aws-cdk-lib';
import { parseCommandLine } from '../../../../../local/cli/arguments/command-line';
import { listStackSecrets } from '../../../../../local/cli/commands/check/stack-secrets';
import { findStack } from '../../../../../local/cloudformation/assembly/cloud-assembly';

function listSecrets(define: (stack: Stack) => unknown, words: readonly string[] = []): readonly string[] {
  const app = new App();
  define(new Stack(app, 'Shop', { stackName: 'shop-prod' }));
  const { directory } = app.synth();

  const command = parseCommandLine(['check', directory, ...words]);
  if (command.command !== 'check') throw new Error(`Expected a check, but got ${command.command}.`);
  return listStackSecrets(findStack(directory, undefined), command);
}

test.each(['', 'Shop:', 'shop-prod:'])('a parameter that is given as %sNAME is a secret if it has NoEcho', (prefix) => {
  const define = (stack: Stack) => [
    new CfnParameter(stack, 'Serial', { noEcho: true }),
    new CfnParameter(stack, 'SerialKind'),
  ];
  const words = ['Serial=LIC-123', 'SerialKind=trial'].flatMap((parameter) => ['--parameters', prefix + parameter]);

  expect(listSecrets(define, words)).toEqual(['LIC-123']);
});

test('the default of a parameter is a secret if it has NoEcho', () => {
  const define = (stack: Stack) => [
    new CfnParameter(stack, 'Serial', { noEcho: true, default: 'LIC-123' }),
    new CfnParameter(stack, 'SerialKind', { default: 'trial' }),
  ];

  expect(listSecrets(define)).toEqual(['LIC-123']);
});

test('a variable with the name of a secret is one, in the template and in --env, unless it would mask ordinary words', () => {
  const Variables = { DB_PASSWORD: 'hunter22', DB_USER: 'shop', ADMIN_PASSWORD: 'test', PIN_SECRET: '12345' };
  const define = (stack: Stack) =>
    new CfnResource(stack, 'Function', { type: 'AWS::Lambda::Function', properties: { Environment: { Variables } } });

  expect(listSecrets(define, ['--env', 'API_TOKEN=test-123456'])).toEqual(['hunter22', 'test-123456']);
});
