import { lastingChannel } from './channel';

/** Node.js' channel for what the handler throws: the answer to CloudFormation holds its message alone. */
export const ERRORS = 'cdk-custom-resource-kit:error';

export interface PublishedError {
  readonly lambdaContext: unknown;
  readonly error: unknown;
}

/** For whoever called the handler in this process, as a unit test does. */
export function publishError(published: PublishedError): void {
  lastingChannel(ERRORS).publish(published);
}
