/** Tests Amazon's runtime client, which `with.sh` installs the same way that users do. */
import { findRuntimeClient } from '../../../local/lambda/runtimes/node/node-program';
import { aFunction, aHost } from '../../local/lambda/fixture';

test("Amazon's client runs functions wherever it is installed", () => {
  expect(findRuntimeClient()).toEqual([expect.stringContaining('/aws-lambda-ric/')]);
});

test('an unhandled rejection ends the process', async () => {
  const { host } = aHost({ runtimeClient: 'aws-lambda-ric' });
  const definition = aFunction(
    'exports.handler = async () => { Promise.reject(new Error("lost")); await new Promise((resolve) => setTimeout(resolve, 5000)); };',
  );
  host.putFunction(definition);
  const { payload } = await host.invoke(definition.functionArn, {});

  expect(payload).toMatchObject({
    errorType: 'Runtime.ExitError',
    errorMessage: expect.stringMatching(/exit status 1$/),
  });
});
