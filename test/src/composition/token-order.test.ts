import { NestedStack, Stack } from 'aws-cdk-lib';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import { aCall, readTemplates, reverseTokens } from './support';
import { anApp } from '../support';

test.each<[string, (stack: Stack) => Stack]>([
  ['the same stack', (stack) => stack],
  ['a nested stack', (stack) => new NestedStack(stack, 'Data')],
  ['another stack', (stack) => new Stack(stack.node.root, 'Data')],
])("no template depends on the tokens' numbers, if merged grants name resources of %s", (_, chooseStack) => {
  const synthesize = (): Record<string, string> => {
    const app = anApp();
    const stack = new Stack(app, 'Shop');
    const data = chooseStack(stack);
    const call = aCall(stack, 'Call');
    for (const queueName of ['orders', 'users']) {
      const queue = new sqs.Queue(data, queueName, { queueName });
      queue.grantPurge(call);
      queue.grantSendMessages(call);
    }
    return readTemplates(app);
  };

  expect(synthesize()).toEqual(reverseTokens(synthesize));
});
