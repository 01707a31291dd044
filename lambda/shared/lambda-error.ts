/**
 * Reads the error that a Lambda runtime reports for a failed invocation. In .NET, the outer error often only points to
 * its `cause`, or to the `causes` of an `AggregateException`.
 *
 * @see https://github.com/aws/aws-lambda-dotnet (`LambdaJsonExceptionWriter`)
 */
import { isNonEmptyString, isRecord, toRecord } from './values';

/** More causes would not help the reader. */
const MAX_CAUSES = 10;

/** Appends the messages of an error's causes to its own, except for those that it quotes already. */
export function appendCauses(message: string, error: unknown): string {
  let joined = message;
  const queue = listCauses(error);
  // The loop also visits the causes that it adds.
  for (const [index, cause] of queue.entries()) {
    if (index === MAX_CAUSES) break;
    queue.splice(index + 1, 0, ...listCauses(cause));

    const { errorMessage, errorType } = cause;
    if (!isNonEmptyString(errorMessage) || joined.includes(errorMessage)) continue;
    const type = isNonEmptyString(errorType) ? ` (${errorType})` : '';
    joined = `${joined.replace(/(?<![.])[.]$/, '')}; caused by: ${errorMessage}${type}`;
  }
  return joined;
}

function listCauses(error: unknown): Record<string, unknown>[] {
  const { cause, causes } = toRecord(error);
  return [cause, causes].flat().filter(isRecord).slice(0, MAX_CAUSES);
}
