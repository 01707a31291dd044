import { PYTHON } from './support';
import { IN_PYTHON } from '../../local/custom-resources/cases';
import { runLifecycle } from '../../local/custom-resources/lifecycle';

test.each(IN_PYTHON)('$name ends as the table in docs/internals/local-deployments.md describes', async ({ add }) => {
  const { statuses, reason } = await runLifecycle(add, { lambda: { python: PYTHON } });

  expect({ statuses, reason }).toEqual({
    statuses: ['CREATE_COMPLETE', 'UPDATE_COMPLETE', 'DELETE_COMPLETE'],
    reason: undefined,
  });
});
