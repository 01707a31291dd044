import { Emulator } from '../../../../../local/cloudformation/resources/emulator/emulator';
import { createAssumeRole } from '../../../../../local/cloudformation/resources/emulator/role-credentials';
import { FunctionDefinition } from '../../../../../local/lambda/function-definition';
import { RESPONDER_DESCRIPTION } from '../../../../../src/wire';

const aFunction = (Description: string) =>
  ({
    functionName: 'any',
    functionArn: 'arn:aws:lambda:us-east-1:000000000000:function:any',
    configuration: { Description, Role: 'arn:aws:iam::000000000000:role/any' },
  }) as unknown as FunctionDefinition;

test("the responder gets its role, but only another function's role is reported", async () => {
  const emulator = new Emulator('http://127.0.0.1:1', new AbortController().signal);
  jest.spyOn(emulator, 'query').mockResolvedValue('<AccessKeyId>key</AccessKeyId>');
  const onFirstRole = jest.fn();
  const assumeRole = createAssumeRole(emulator, jest.fn(), onFirstRole);

  expect(await assumeRole(aFunction(RESPONDER_DESCRIPTION))).toMatchObject({ AWS_ACCESS_KEY_ID: 'key' });
  expect(onFirstRole).not.toHaveBeenCalled();

  await assumeRole(aFunction(''));
  expect(onFirstRole).toHaveBeenCalledTimes(1);
});
