/** What neither `functionOptions` nor a blueprint may set. */
import { NOT_INVOCABLE } from './invocable';

const TO_RESPONDER = 'every invocation must be reported to the responder';

/** The options that this library controls, each with the reason. */
export const CONTROLLED: Readonly<Record<string, string>> = {
  onSuccess: TO_RESPONDER,
  onFailure: TO_RESPONDER,
  deadLetterQueue: TO_RESPONDER,
  deadLetterQueueEnabled: TO_RESPONDER,
  deadLetterTopic: TO_RESPONDER,
  retryAttempts: 'requests must not be retried',
  events: 'only CloudFormation may send events',
  snapStart: 'it only works for published versions, and CloudFormation invokes $LATEST',
  ...NOT_INVOCABLE,
};
