/** The words by which the CLI and the check recognize the simulator's own messages, which reach them only as strings. */

const USE_OWN_SERVER = "To send that service's calls to a server of yours, pass --env {variable}=URL.";

/** The scripts in a function's process read these from `CUSTOM_RESOURCE_KIT_PHRASES`. */
export const PROCESS_PHRASES = {
  noEmulator: 'no emulator is configured',
  bypassedEmulator: 'instead of the emulator, because',
  notInCode: "is not in the function's code.",
  /** Each pattern matches the body of ministack's response for what it lacks, both in JavaScript and in Python. */
  emulatorGaps: [
    { pattern: 'Unsupported service: ', message: `The emulator lacks the service {service}. ${USE_OWN_SERVER}` },
    {
      // Each of its services has its own words, such as "Unknown EC2 action: " or "Unsupported IoT path: ".
      pattern: String.raw`(Unknown|Unsupported) ([\w-]+ ){0,3}(action|operation|path|route|endpoint|request): |No route for [A-Z]+ /|operation not implemented: `,
      message: `The emulator lacks an action of the service {service}. ${USE_OWN_SERVER}`,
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
