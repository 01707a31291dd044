/** Parses the body of a request to the API of Step Functions. */
import { toRecord } from '../shared/json';

/** The parameters of all local operations. An ARN that the operation does not take is empty. */
interface OperationParameters {
  readonly stateMachineArn: string;
  readonly executionArn: string;
  readonly name?: string;
  readonly input?: string;
  readonly statusFilter?: string;
  readonly maxResults?: number;
  readonly nextToken?: string;
  readonly error?: string;
  readonly cause?: string;
}

export function parseParameters(body: string): OperationParameters {
  const given = toRecord(JSON.parse(body));
  const readString = (key: keyof OperationParameters): string | undefined => {
    const value = given[key];
    return typeof value === 'string' ? value : undefined;
  };

  return {
    stateMachineArn: readString('stateMachineArn') ?? '',
    executionArn: readString('executionArn') ?? '',
    name: readString('name'),
    input: readString('input'),
    statusFilter: readString('statusFilter'),
    maxResults: typeof given.maxResults === 'number' ? given.maxResults : undefined,
    nextToken: readString('nextToken'),
    error: readString('error'),
    cause: readString('cause'),
  };
}
