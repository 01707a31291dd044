/**
 * Part of `npm run demo`. Runs the lifecycle of a custom resource locally, and checks a real database after each step.
 */
import { STACK_NAME, synthesize } from './demo-stack';
import { describeRoles } from './roles';
import { DESTROYED, STEPS } from './steps';
import { EmbeddedDatabase } from '../../test/support/fakes/embedded-database';
import { runLifecycle } from '../run-lifecycle';

async function main(): Promise<boolean> {
  const database = await EmbeddedDatabase.start();
  try {
    return await runLifecycle({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: { lambda: { environment: database.environment } },
      synthesize,
      compare: async (report, { roles }) =>
        report.check('in the database', describeRoles(await database.roles()), describeRoles(roles)),
      compareOutputs: (report, { Endpoint }, { outputs }) => {
        if (outputs !== undefined) report.check('output Endpoint', Endpoint, outputs(database.environment));
      },
    });
  } finally {
    await database.stop();
  }
}

main().then(
  (passed) => process.exit(passed ? 0 : 1),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
