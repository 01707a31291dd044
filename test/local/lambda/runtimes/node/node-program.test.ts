/**
 * What runs functions where Amazon's runtime client is not installed; `test/aws-lambda-ric/` has the other
 * case.
 */
import { findRuntimeClient } from '../../../../../local/lambda/runtimes/node/node-program';

test("without Amazon's client the bootstrap of this package runs functions", () => {
  expect(findRuntimeClient()).toEqual(findRuntimeClient('bootstrap'));
});

test('a client that is asked for must be installed', () => {
  expect(() => findRuntimeClient('aws-lambda-ric')).toThrow(
    new Error(
      'runtimeClient: aws-lambda-ric is not installed; install it with npm install --save-dev aws-lambda-ric, or leave the choice to the host',
    ),
  );
});
