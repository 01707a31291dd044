/**
 * Recognizes a response that is not the last page. The names are those of the paginators in AWS's service models.
 *
 * @see https://github.com/boto/botocore/tree/develop/botocore/data
 */
import { isNonEmptyString, isPlain, toRecord } from '../shared/values';

const FLAG = /^(?:(?:is)?Truncated|hasMore\w+|AdditionalRoutesAvailable)$/i;
const TOKEN =
  /^(?:(?:next|page|nextPage|pagination|(?:next)?Continuation)Token|(?:next(?:Page)?)?Marker|position|cursor|UnprocessedKeys|LastEvaluated\w*(?:Key|Name|Arn|Id))$/i;

/**
 * Returns the name of the field that announces a further page.
 *
 * @param path that of an output
 */
export function findPageField(response: unknown, path: string): string | undefined {
  // A flag decides, because S3, Route 53 and CloudFront repeat the token of the request on the last page, too.
  const flag = findPageFlag(response, path);
  if (flag !== undefined) return flag.isSet ? flag.name : undefined;
  // Only DynamoDB's tokens are objects. An attribute of its items is one, too, and may have any name.
  const isSet = (name: string, value: unknown): boolean =>
    isNonEmptyString(value) || (/Keys?$/.test(name) && Object.keys(toRecord(value)).length > 0);
  return listFields(response, path).find(([name, value]) => TOKEN.test(name) && isSet(name, value))?.[0];
}

/** Returns a flag such as `IsTruncated`, if the response has one. */
export function findPageFlag(response: unknown, path: string): { name: string; isSet: boolean } | undefined {
  const flag = listFields(response, path).find(([name, value]) => FLAG.test(name) && typeof value === 'boolean');
  return flag && { name: flag[0], isSet: flag[1] === true };
}

/** CloudFront and a few others announce a page beside the list, one level down. */
function listFields(response: unknown, path: string): [string, unknown][] {
  const [first = ''] = path.split('.');
  return [response, toRecord(response)[first]].filter(isPlain).flatMap((level) => Object.entries(level));
}
