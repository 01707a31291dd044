import { getPersistentChannel } from './channel';

/** The diagnostics channel for errors that the handler throws. The response contains only their messages. */
export const ERRORS = 'cdk-custom-resource-kit:error';

export interface PublishedError {
  readonly lambdaContext: unknown;
  readonly error: unknown;
}

/** Passes an error to the code that invoked the handler in this process, such as a unit test. */
export function publishError(published: PublishedError): void {
  getPersistentChannel(ERRORS).publish(published);
}
