/** The words by which the CLI and the check recognize the simulator's own messages, which reach them only as strings. */

/** Each of ministack's services has its own words for an action that it lacks. */
const MISSING_ACTION_PATTERNS = [
  // Such as "Unknown EC2 action: ". DynamoDB's "Unsupported operation: " is about a statement of PartiQL.
  String.raw`(Unknown|Unsupported(?! operation: )) ([\w-]+ ){0,3}(action|operation|path|route|endpoint|request): `,
  'No route for [A-Z]+ /|Unsupported method: [A-Z]+',
  String.raw`operation not implemented: |Operation '\w+' (is )?not implemented`,
  String.raw`The action \w+ is not valid for this endpoint`,
  // Lambda takes the path of an unknown action for a function's name.
  String.raw`Function not found: /\d{4}-`,
];

const USE_OWN_SERVER = "To send that service's calls to your own server, pass --env {variable}=URL.";

/** Begins the error of a call that the emulator does not implement. */
const NOT_EMULATED = 'The emulator does not support';

/** The scripts in a function's process read these from `CUSTOM_RESOURCE_KIT_PHRASES`. */
export const PROCESS_PHRASES = {
  noEmulator: 'no emulator is configured',
  bypassedEmulator: 'instead of the emulator, because',
  notInCode: "is not in the function's code.",
  /** Each pattern matches the body of ministack's response for what it lacks, both in JavaScript and in Python. */
  emulatorGaps: [
    {
      pattern: 'Unsupported service: ',
      message: `${NOT_EMULATED} the service {service}. ${USE_OWN_SERVER}`,
    },
    {
      pattern: MISSING_ACTION_PATTERNS.join('|'),
      message: `${NOT_EMULATED} an action of the service {service}. ${USE_OWN_SERVER}`,
    },
  ],
} as const;

/** What cfn-response.cjs logs. It is copied beside a function's code, so it repeats the words. */
export const RESPONSE_SENT = 'The response was sent';

/** Begin the reports that explain why a resource is still in progress. */
export const WAIT_PHRASES = {
  signals: 'Waiting up to',
  retry: 'The function failed',
  rejectedResponse: 'S3 rejected the response',
} as const;

/** Precedes the reason in a step of the check's report. */
export const FAILED_STEP = 'FAILED:';

/** Begins the reason of a request that Lambda has given up on. */
export const ENDED_WITHOUT_RESPONSE = 'The function ended without a response';

/** Begins the check's hint that things may be deleted with the table or bucket that holds them. */
export const DELETES_STORES = 'The check now deletes';
