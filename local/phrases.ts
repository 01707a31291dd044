/** The words by which the CLI and the check recognize the simulator's own messages, which reach them only as strings. */

/** The scripts in a function's process read these from `CUSTOM_RESOURCE_KIT_PHRASES`. */
export const PROCESS_PHRASES = {
  noEmulator: 'no emulator is configured',
  bypassedEmulator: 'instead of the emulator, because',
  notInCode: "is not in the function's code.",
  /** Is in the body of ministack's response for a service that it lacks. */
  unsupportedService: 'Unsupported service: ',
  missingService:
    'The emulator lacks the service {service}. To send its calls to a server of yours, pass --env {variable}=URL.',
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
