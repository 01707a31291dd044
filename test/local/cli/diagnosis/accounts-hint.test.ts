/** test/emulators/ministack/causes.nightly.e2e.ts follows the advice. */
import { join, resolve } from 'node:path';
import { findAccountsHint } from '../../../../local/cli/diagnosis/accounts-hint';
import { StackEvent } from '../../../../local/cloudformation/events/stack-event';

const aStack = (stage: string, accountId: string) => ({
  stackName: `${stage}-Shop`,
  uniqueName: `${stage}-Shop`,
  aliases: [`${stage}Shop`, `${stage}/Shop`] as const,
  dependencies: [],
  templateFile: 'Shop.template.json',
  directory: resolve('cdk.out', `assembly-${stage}`),
  accountId,
});
const DEV = aStack('Dev', '222222222222');
const FAILURE: StackEvent = {
  timestamp: new Date(0),
  stackName: 'Prod-Shop',
  stackId: 'id',
  logicalId: 'Theme',
  type: 'Custom::Theme',
  status: 'CREATE_FAILED',
};

test.each([
  [false, `pass ${join('cdk.out', 'assembly-Prod')} instead of cdk.out`],
  [true, 'To deploy one stack, pass its name'],
])('if --watch is %s, the advice has "%s"', (watch, advice) => {
  const stacks = [DEV, aStack('Prod', '333333333333')];

  expect(findAccountsHint({ assembly: 'cdk.out', watch }, stacks, [FAILURE])).toContain(advice);
});

test('stages of one account get no hint', () => {
  expect(findAccountsHint({ assembly: 'cdk.out' }, [DEV, aStack('Prod', DEV.accountId)], [FAILURE])).toBeUndefined();
});
