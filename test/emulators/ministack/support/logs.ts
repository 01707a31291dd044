/** Reads the emulator's CloudWatch Logs through its JSON protocol. */

/** Returns every line of a log group. */
export async function logLines(logGroup: string): Promise<readonly string[]> {
  const body = await callApi('FilterLogEvents', { logGroupName: logGroup });
  if (!isLog(body)) throw new Error(`The response for ${logGroup} has no events: ${JSON.stringify(body)}`);
  return body.events.map(({ message }) => message);
}

/** Returns the names of all log groups. */
export async function logGroups(): Promise<readonly string[]> {
  const body = await callApi('DescribeLogGroups', {});
  if (!hasGroups(body)) throw new Error(`The response has no log groups: ${JSON.stringify(body)}`);
  return body.logGroups.map(({ logGroupName }) => logGroupName);
}

/** Retries as the SDK does, because the emulator fails if a group changes while it is listed. */
async function callApi(operation: string, input: object, retries = 5): Promise<unknown> {
  const response = await fetch(process.env.AWS_ENDPOINT_URL ?? '', {
    method: 'POST',
    headers: {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': `Logs_20140328.${operation}`,
      authorization:
        'AWS4-HMAC-SHA256 Credential=test/20000101/us-east-1/logs/aws4_request, SignedHeaders=host, Signature=unchecked',
    },
    body: JSON.stringify(input),
  });
  const body: unknown = await response.json();
  return response.status >= 500 && retries > 0 ? callApi(operation, input, retries - 1) : body;
}

function isLog(value: unknown): value is { readonly events: readonly { readonly message: string }[] } {
  return typeof value === 'object' && value !== null && 'events' in value && Array.isArray(value.events);
}

function hasGroups(value: unknown): value is { readonly logGroups: readonly { readonly logGroupName: string }[] } {
  return typeof value === 'object' && value !== null && 'logGroups' in value && Array.isArray(value.logGroups);
}
