/** Asserts how the emulator's asynchronous invocation differs from Lambda's, so that an upgrade reveals any change. */
import { CreateStackCommand } from '@aws-sdk/client-cloudformation';
import { InvokeCommand } from '@aws-sdk/client-lambda';
import { cloudFormation, eventually, lambda, settled } from '../support/emulator';
import { readResponse, createStore, signResponseUrl } from '../support/responses';

const ROLE = 'arn:aws:iam::000000000000:role/destinations';

const SOURCE = `exports.handler = async (event) => {
  if (event.fail) throw new TypeError('requested failure');
  return 'done';
};`;

/** Stores the invocation record at the URL that the request contains. */
const DESTINATION = `exports.handler = async (record) => {
  await fetch(record.requestPayload.url, { method: 'PUT', body: JSON.stringify(record) });
};`;

beforeAll(async () => {
  await createStore();
  await cloudFormation.send(
    new CreateStackCommand({
      StackName: 'destinations',
      TemplateBody: JSON.stringify({
        Resources: {
          Source: aFunction('source', SOURCE),
          Destination: aFunction('destination', DESTINATION),
          Config: {
            Type: 'AWS::Lambda::EventInvokeConfig',
            Properties: {
              FunctionName: { Ref: 'Source' },
              Qualifier: '$LATEST',
              MaximumRetryAttempts: 0,
              DestinationConfig: {
                OnSuccess: { Destination: getArn('Destination') },
                OnFailure: { Destination: getArn('Destination') },
              },
            },
          },
        },
      }),
    }),
  );
  expect(await settled('destinations')).toBe('CREATE_COMPLETE');
});

function aFunction(name: string, code: string) {
  return {
    Type: 'AWS::Lambda::Function',
    Properties: {
      FunctionName: name,
      Runtime: 'nodejs22.x',
      Handler: 'index.handler',
      Role: ROLE,
      Timeout: 10,
      Code: { ZipFile: code },
    },
  };
}

function getArn(logicalId: string) {
  return { 'Fn::GetAtt': [logicalId, 'Arn'] };
}

async function send(payload: unknown): Promise<void> {
  await lambda.send(
    new InvokeCommand({ FunctionName: 'source', InvocationType: 'Event', Payload: JSON.stringify(payload) }),
  );
}

test('a failure record has no version, timestamp, request ID, qualifier or trace, loses the error type and counts three attempts', async () => {
  const payload = { fail: true, url: await signResponseUrl('failure') };

  await send(payload);

  expect(await eventually(async () => readResponse('failure'))).toEqual({
    requestContext: {
      functionArn: 'arn:aws:lambda:us-east-1:000000000000:function:source',
      condition: 'RetriesExhausted',
      approximateInvokeCount: 3,
    },
    requestPayload: payload,
    responseContext: { statusCode: 200, functionError: 'Unhandled' },
    responsePayload: { errorType: 'Runtime.HandlerError', errorMessage: 'requested failure' },
  });
});

test('the success destination is never invoked', async () => {
  await send({ url: await signResponseUrl('success') });
  await send({ fail: true, url: await signResponseUrl('failure-after-success') });

  await eventually(async () => readResponse('failure-after-success'));
  expect(await readResponse('success')).toBeUndefined();
});
