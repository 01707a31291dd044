/** test/runtimes/python/check-file.nightly.test.ts reads the logs of a real Python handler. */
import type { CustomResourceRequest, LambdaContext } from '../../../../local';
import { findLoggedError, onlyNamesLogs } from '../../../../local/check/failures/logged-error';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

const STREAM = `2026/01/01/[$LATEST]${'0a'.repeat(16)}`;
const AT = '2026-01-01T00:00:00.000Z\t8f5c\t';

test.each([
  [`See the details in CloudWatch Log Stream: ${STREAM}`, true],
  [`Failed. Please check the logs: /aws/lambda/shelf ${STREAM}`, true],
  ['', true],
  [`The shelf is locked. See ${STREAM}`, false],
  ['棚がロックされています', false],
])('a reason only names the logs: %j', (reason, expected) => {
  expect(onlyNamesLogs(reason)).toBe(expected);
});

test.each<[string, unknown[], string[]]>([
  [
    "the simulator's warning of a package",
    ['locked', { level: 'warn', message: "yaml is not in the function's code. Unless a layer provides it, add it." }],
    ['locked'],
  ],
  [
    'logging.exception',
    [
      `[ERROR]\t${AT}locked`,
      'Traceback (most recent call last):',
      '  File "index.py", line 7, in handler',
      '    raise RuntimeError("locked")',
      'RuntimeError: locked',
      'Status code: 200',
    ],
    ['RuntimeError: locked'],
  ],
  [
    'crhelper, for an exception without a message',
    [
      `[ERROR]\t${AT}`,
      'Traceback (most recent call last):',
      '  File "resource_helper.py", line 190, in _wrap_function',
      '    self.PhysicalResourceId = func(self._event, self._context)',
      '  File "index.py", line 7, in delete',
      '    client_id = next(clients)',
      '                ^^^^^^^^^^^^^',
      'StopIteration',
      `[INFO]\t${AT}CloudFormation returned status code: OK`,
    ],
    ['StopIteration'],
  ],
  [
    'stack_info, which is no exception',
    ['Delete failed: locked', 'Stack (most recent call last):', '  File "index.py", line 7', 'Sending FAILED'],
    ['Delete failed: locked'],
  ],
  [
    "botocore's validation",
    [
      'ParamValidationError: Parameter validation failed:',
      "Invalid type for parameter Key, value: 7, type: <class 'int'>",
      'Status code: 200',
    ],
    ["ParamValidationError: Parameter validation failed: Invalid type for parameter Key, type: <class 'int'>"],
  ],
  ['console.error without a message', [`${AT}INFO\tlocked`, `${AT}ERROR\t`], ['locked']],
  ['print(error)', ["{'RequestType': 'Delete'}", 'deleting', "'Name'", 'Status code: 200'], ["'Name'"]],
  ["Amazon's client for Python", ['RuntimeError: lockedStatus code: 200'], ['RuntimeError: locked']],
  ['a root logger at DEBUG', [`[DEBUG]\t${AT}Event needs-retry: ClientError: x`, 'locked'], ['locked']],
  ["aws-cdk-lib's Provider", ['locked', '[provider-framework] onEvent returned: {\n  "a": 1\n}'], ['locked']],
  ['print(error) before another line', ["'Name'", 'Sending FAILED'], ["'Name'"]],
  [
    'a failure before other lines',
    ['Failed to create: Access Denied', 'a', 'b', 'c'],
    ['Failed to create: Access Denied'],
  ],
  ['an error of several lines', ['Error: syntax\n  ^\n    at run (index.js:1:2)'], ['Error: syntax']],
  [
    'console.log(error) with the AWS SDK',
    [
      `${AT}ERROR\t(node:7) Warning: NodeVersionSupportWarning: The AWS SDK will no longer support this version.`,
      `${AT}INFO\tNoSuchBucket: The specified bucket does not exist\n    at de (index.js:1:2) {\n  Error: { HostId: 'a' }\n}`,
    ],
    ['NoSuchBucket: The specified bucket does not exist'],
  ],
  [
    'console.error',
    [`${AT}ERROR\tTypeError: locked\n    at handler (index.js:1:2)`, `${AT}INFO\tdone`],
    ['TypeError: locked'],
  ],
  [
    'console.log',
    [`${AT}INFO\tRequest failed with status code 409`, `${AT}INFO\tStatus code: 200`],
    ['Request failed with status code 409'],
  ],
  [
    'a structured logger',
    [
      { level: 'ERROR', message: 'locked' },
      { level: 'INFO', message: 'done' },
    ],
    ['locked'],
  ],
  [
    'nothing but the protocol',
    ['{', '  "Name": "a"', '}', 'Response body:', { Status: 'FAILED' }, 'https://s3/a?X-Amz-Signature=1'],
    [],
  ],
])('the error is found in the logs of %s', (_name, logs, expected) => {
  expect(findLoggedError(logs, (log) => log)).toEqual(expected);
});

test.each(['hunter22', 'admin:hunter22\nroot:hunter33'])(
  'a finding shows the logged error without %j',
  async (password) => {
    const spy = jest.spyOn(console, 'error').mockReturnValue();
    const handler = async (event: CustomResourceRequest, { logStreamName }: LambdaContext) =>
      createPlainHandler(() => {
        console.error(new Error(`${event.RequestType} with ${event.ResourceProperties.password} is denied`));
        if (event.RequestType === 'Create') return { PhysicalResourceId: 'shelf' };
        throw new Error(`See the details in CloudWatch Log Stream: ${logStreamName}`);
      })(event);

    const { broken } = await check(handler, { examples: [{ password }], skip: skipAllBut() });

    expect(broken[0]?.steps.at(-1)).toBe(
      'Delete "shelf" -> FAILED: The handler logged: Error: Delete with *** is denied',
    );
    expect(console.error).toBe(spy);
    spy.mockRestore();
  },
);
