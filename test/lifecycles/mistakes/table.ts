/** The mistakes that the library rejects. play.ts takes each through its rollback and the deletion of its stack. */
import { Duration } from 'aws-cdk-lib';
import { builds, containers, functionJobs, hooks, relayed, secrets, withBanner, type Hooks } from './apps';
import type { Mistake } from './mistake';
import type { LocalCloudFormation } from '../../../local';

const RULES = 'internals/runtime.md';

/** Otherwise chance decides whether the rollbacks of several resources reach the environments of their Updates. */
const ONE_ENVIRONMENT = { reservedConcurrentExecutions: 1 };

const MALFORMED = { typescript: '{ id, active: true }', python: '{"id": id, "active": True}' };
const FORGOTTEN_PACKAGE = { typescript: "module['require'].call(module, 'forgotten');", python: 'import forgotten' };

const WITHOUT_READ: Hooks = { result: MALFORMED, provider: ONE_ENVIRONMENT, lacksRead: true };

function rejectResult(name: string, reason: RegExp, options: Hooks): Mistake {
  const app = { ...options, provider: ONE_ENVIRONMENT };
  return {
    name: `${name} fails the deployment, but not its rollback`,
    language: options.result?.python === undefined ? 'typescript' : undefined,
    steps: [hooks('old', app), hooks('new', app)],
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason,
    log: /The resource is rolled back, (and has the outputs that read returned|but has no outputs)/,
    value: 'old',
    // Only a contract lets the rollback use the outputs of `read`.
    unrelated: { typescript: withBanner(hooks('old', app)) },
  };
}

function rejectLate(method: string, options: Hooks): Mistake {
  const result = { typescript: "Promise.reject(new Error('already exists')), { outputs: { id } }" };
  const app = { ...options, result, provider: ONE_ENVIRONMENT };
  return {
    name: `a promise that rejects as ${method} returns fails the deployment, but not its rollback`,
    language: 'typescript',
    steps: [hooks('old', app), hooks('new', app)],
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: /already exists/,
    log: /The resource is rolled back, but work that the method did not await has failed/,
    value: 'old',
    fix: hooks('fixed'),
  };
}

const RESULTS: readonly Mistake[] = [
  {
    name: 'an undeclared output is dropped',
    language: 'typescript',
    steps: [hooks('old'), hooks('new', { result: { typescript: '{ outputs: { id, updatedAt: new Date() } }' } })],
    status: 'UPDATE_COMPLETE',
    log: /dropped: updatedAt/,
    value: 'new',
  },
  { ...rejectResult('a malformed result', /must return/, { result: MALFORMED }), fix: hooks('fixed') },
  {
    name: 'without read, a fix with a changed property restores the outputs that the rollback has erased',
    steps: [hooks('old', WITHOUT_READ), hooks('new', WITHOUT_READ)],
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason:
      /The rollback may erase the resource's outputs, so deploy your fix together with a change to its properties/,
    log: /rolled back, but has no outputs/,
    value: 'old',
    fix: hooks('fixed'),
  },
  rejectResult('a malformed result of poll', /must return/, { result: MALFORMED, polls: true }),
  rejectLate('update', {}),
  rejectLate('poll', { polls: true }),
  rejectResult('a missing output', /id: expected string, got nothing/, { result: { typescript: '{}' } }),
  rejectResult('a mistyped or unsendable output', /got Set|unsupported value of type set/, {
    result: { typescript: '{ outputs: { id: new Set() } }', python: 'Result(outputs={"id": set()})' },
  }),
  rejectResult('an output that is too large', /the limit is 4096/, {
    result: { typescript: '{ outputs: { id: id.repeat(200) } }', python: 'Result(outputs={"id": id * 200})' },
  }),
  {
    name: 'a rejected result fails a rollback in another execution environment',
    // A change of the function's configuration ends its environments.
    steps: [
      hooks('old', { result: MALFORMED, provider: ONE_ENVIRONMENT }),
      hooks('new', { result: MALFORMED, provider: { ...ONE_ENVIRONMENT, memorySize: 300 } }),
    ],
    status: 'UPDATE_ROLLBACK_FAILED',
    reason: /continue it and skip the resource\. For that, pass --orphan (Ann|Bob|Cy) to cdk rollback/,
    limit: [RULES, 'reaches another one, as is usual with several resources, or a relayed function | it fails'],
    value: 'old',
    fix: hooks('fixed'),
  },
];

const FAILED_CREATES: readonly Mistake[] = [
  {
    name: 'a forgotten package is rolled back',
    steps: [hooks('old', { load: FORGOTTEN_PACKAGE })],
    status: 'ROLLBACK_COMPLETE',
    reason: /forgotten/,
    log: /did not load.*may be orphaned/,
  },
  {
    name: 'a failed top-level await is rolled back',
    language: 'typescript',
    steps: [hooks('old', { load: { typescript: "await fs.promises.readFile('seed.sql');" } })],
    status: 'ROLLBACK_COMPLETE',
    reason: /seed\.sql/,
    log: /did not load.*may be orphaned/,
  },
  {
    name: 'a type without a handler is rolled back',
    language: 'typescript',
    steps: [hooks('old', { contractType: 'Custom::Other' })],
    status: 'ROLLBACK_COMPLETE',
    reason: /This provider handles Custom::Other/,
    log: /has no handler.*may be orphaned/,
  },
  {
    name: 'a misspelled property is rolled back, although deleteUnknown needs it',
    steps: [hooks('old', { properties: { nmae: 'bob', value: 'old' } })],
    status: 'ROLLBACK_COMPLETE',
    reason: /name is missing/,
    log: /delete_?unknown (threw|raised).*may be orphaned/i,
  },
  {
    name: 'a function without an alias that always throws is rolled back',
    language: 'typescript',
    steps: [relayed("exports.handler = () => require('fs').promises.readFile('seed.sql');", { withoutAlias: true })],
    status: 'ROLLBACK_COMPLETE',
    reason: /seed\.sql/,
    log: /threw in the Delete of a failed Create.*may be orphaned/,
  },
  {
    name: 'a relayed function that always exits is rolled back',
    language: 'typescript',
    steps: [relayed('exports.handler = async () => process.exit(1);')],
    status: 'ROLLBACK_COMPLETE',
    reason: /The process ended before it responded/,
    log: /reported no ID, so what it has created may be orphaned/,
  },
  {
    name: 'without a front, a relayed function that always exits fails the Delete of its failed Create',
    language: 'typescript',
    steps: [relayed('exports.handler = async () => process.exit(1);', { withoutFront: true })],
    status: 'ROLLBACK_FAILED',
    reason: /The process ended before it responded/,
    limit: ['providers/relay-provider.md', 'exits on every request ends a first deployment in `ROLLBACK_FAILED`'],
  },
  {
    name: 'code that does not load fails the Delete of a known thing',
    steps: [hooks('old'), hooks('old', { load: FORGOTTEN_PACKAGE }), 'destroy'],
    status: 'DELETE_FAILED',
    limit: [RULES, 'The Delete of a known thing fails in all these cases.'],
    value: 'old',
    isKept: true,
  },
  {
    name: 'a type without a handler fails the Delete of a known thing',
    language: 'typescript',
    steps: [hooks('old'), hooks('old', { contractType: 'Custom::Other' }), 'destroy'],
    status: 'DELETE_FAILED',
    limit: [RULES, 'The Delete of a known thing fails in all these cases.'],
    value: 'old',
    isKept: true,
  },
];

const SLOW_DELETION = hooks('old', { deletesSlowly: true });

const POLLS: readonly Mistake[] = [
  {
    name: 'a combined handler with poll, but without totalTimeout, fails a pending Delete',
    language: 'typescript',
    steps: [SLOW_DELETION, 'destroy'],
    status: 'DELETE_FAILED',
    reason: /has no `totalTimeout`/,
    limit: ['write/polling.md', 'Without it, a pending request fails, and a pending Delete blocks the deletion'],
    value: 'old',
    isKept: true,
  },
  {
    name: 'after totalTimeout is added, that Delete succeeds',
    language: 'typescript',
    steps: [
      SLOW_DELETION,
      hooks('old', { deletesSlowly: true, provider: { totalTimeout: Duration.minutes(10) } }),
      'destroy',
    ],
    status: 'DELETE_COMPLETE',
  },
];

/** Calls a service whose first response is an error with these fields. */
function failFirstCall(fields: Record<string, string | number>): Hooks {
  const json = JSON.stringify(fields);
  const typescript = `
    const errors = [Object.assign(new Error('Response Error'), ${json})];
    await retryWhileDenied(() => { if (errors.length > 0) throw errors.pop(); });`;
  const python = `
    errors = [type("ResponseError", (Exception,), ${json})("Response Error")]
    def call():
        if errors:
            raise errors.pop()
    request.retry_while_denied(call)`;
  return { prepare: { typescript, python } };
}

/** Does what `aws lambda delete-function-concurrency` does, for each function of the stack. */
function removeConcurrency({ events, lambda }: LocalCloudFormation): void {
  for (const id of new Set(events.map(({ physicalId }) => physicalId))) {
    const definition = lambda.findDefinition(id ?? '');
    if (definition) lambda.putFunction({ ...definition, reservedConcurrency: undefined });
  }
}

const CAUSES: readonly Mistake[] = [
  {
    // The simulator's record has the condition `EventAgeExceeded`. The responder's own tests send Lambda's.
    name: 'a function with a reserved concurrency of 0 creates nothing, and works without that setting',
    steps: [hooks('old', { isThrottled: true })],
    status: 'ROLLBACK_COMPLETE',
    reason: /reserved concurrency/,
    withThree: {
      status: 'ROLLBACK_FAILED',
      limit: [RULES, 'the Delete of a cancelled Create fails, too. Remove that setting, and delete the stack again.'],
      unblock: removeConcurrency,
    },
    fix: hooks('fixed'),
  },
  {
    name: "a database's error is rolled back, and its fields are logged without the row's values",
    steps: [hooks('old', failFirstCall({ code: '23505', detail: 'Key (token)=(hunter2) already exists.' }))],
    status: 'ROLLBACK_COMPLETE',
    reason: /Response Error/,
    log: /code: 23505[^]*detail: Key/,
    secret: 'hunter2',
  },
  {
    name: 'a call that is first denied with 403 is retried',
    steps: [hooks('old', failFirstCall({ statusCode: 403 }))],
    status: 'CREATE_COMPLETE',
    log: /Access is denied\. Retrying/,
    value: 'old',
  },
];

const MANUAL_DELETION: Mistake = {
  name: 'after a manual deletion, removing the resource and adding it again creates the thing',
  steps: [hooks('old', { provider: ONE_ENVIRONMENT }), 'deleted manually', hooks('new', { provider: ONE_ENVIRONMENT })],
  status: 'UPDATE_ROLLBACK_COMPLETE',
  reason: /If it was deleted, .*remove the resource from the stack, deploy, and add it again\. If this is a rollback/,
  beforeFix: withBanner(() => {}),
  fix: hooks('fixed'),
};

const INVALID_CALL = { create: { externalId: 4711 } };

const READY_MADE: readonly Mistake[] = [
  {
    name: "a number in a job's command becomes a string",
    steps: [containers(500)],
    status: 'CREATE_COMPLETE',
    value: '"500"',
    isKept: true,
  },
  {
    name: "a boolean in a build's environment becomes a string, and is no change from that",
    steps: [builds(true), builds('true')],
    status: 'UPDATE_COMPLETE',
    value: '"true"',
    isKept: true,
  },
  {
    name: "a number in a function's environment becomes a string",
    steps: [functionJobs(500)],
    status: 'CREATE_COMPLETE',
    value: '"500"',
    isKept: true,
  },
  {
    name: 'a list in the environment of a new job is rolled back',
    steps: [builds(['en', 'de'])],
    status: 'ROLLBACK_COMPLETE',
    reason: /job\.environment\.VALUE must be of the type \(string \| number \| boolean\)/,
  },
  ...[false, true].map(
    (runOnRollback): Mistake => ({
      name: `a list in the environment of a deployed job is rolled back without a run (runOnRollback: ${runOnRollback})`,
      steps: [builds('en', { runOnRollback }), builds(['en', 'de'], { runOnRollback })],
      status: 'UPDATE_ROLLBACK_COMPLETE',
      value: '"en"',
      isKept: true,
    }),
  ),
  {
    name: 'an invalid prop of a new AwsCall is rolled back',
    steps: [secrets('old', INVALID_CALL)],
    status: 'ROLLBACK_COMPLETE',
    reason: /create\.externalId must be of the type string/,
  },
  {
    name: 'an invalid prop of a deployed AwsCall is rolled back',
    steps: [secrets('old'), secrets('new', INVALID_CALL)],
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: /create\.externalId/,
    value: 'old',
    fix: secrets('fixed'),
  },
  {
    name: 'an AwsCall whose thing is gone fails its Delete, and names both remedies',
    steps: [secrets('old'), 'deleted manually', 'destroy'],
    status: 'DELETE_FAILED',
    reason: /ResourceNotFoundException.*--retain-resources Ann\w*\. .*ignoreErrorCodesMatching/,
    limit: ['ready-made/aws-call.md', 'Without it, a thing that is already gone fails the deletion of its stack.'],
  },
  {
    name: 'with ignoreErrorCodesMatching, that Delete succeeds',
    steps: [secrets('old', { remove: { ignoreErrorCodesMatching: 'NotFound' } }), 'deleted manually', 'destroy'],
    status: 'DELETE_COMPLETE',
  },
];

export const MISTAKES: readonly Mistake[] = [
  ...RESULTS,
  ...FAILED_CREATES,
  ...POLLS,
  ...CAUSES,
  MANUAL_DELETION,
  ...READY_MADE.map((mistake): Mistake => ({ ...mistake, language: 'typescript' })),
];
