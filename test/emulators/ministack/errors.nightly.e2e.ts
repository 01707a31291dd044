/** What the real CDK CLI does with an error of synthesis. */
import { app, bootstrapOnce, cdk } from './support/cdk';
import { describeStack, outputs } from './support/emulator';
import { removeTemporaryFolders, temporaryFolder } from '../../src/support';

beforeAll(bootstrapOnce);
afterAll(removeTemporaryFolders);

test.each([true, false])(
  'with annotationsInValidationReport %s, only the stack with the error does not deploy, and it can be destroyed',
  async (flag) => {
    const context = flag ? ['--context', '@aws-cdk/core:annotationsInValidationReport=true'] : [];
    // With CDK_VALIDATION=false, the CLI would read the report that an earlier synthesis has left in the folder.
    const run = async (words: string, environment = {}) =>
      cdk([...words.split(' '), ...context, ...app('errors', temporaryFolder())], { environment });
    await run('deploy Wrong');

    await expect(run('deploy Wrong --require-approval never', { CALL: 'wrong' })).rejects.toThrow(/identityIsMissing/);
    await run('deploy Sound', { CALL: 'wrong' });
    expect([await outputs('Wrong'), await outputs('Sound')]).toEqual([{ Call: 'none' }, { Call: 'wrong' }]);

    await run('synth Wrong --quiet --strict', { CALL: 'acknowledged' });
    await run('destroy Wrong Sound --force', { CALL: 'wrong' });
    await expect(describeStack('Wrong')).rejects.toThrow('does not exist');
  },
  300_000,
);
