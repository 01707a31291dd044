/**
 * Reads the return value of a relayed function as the serializer of its language means it.
 *
 * | language | writes a field's name as                     | and a field that is not set as |
 * |----------|----------------------------------------------|--------------------------------|
 * | Go       | it is declared, such as `PhysicalResourceID` | `""`, `false` or `null`        |
 * | Java     | `physicalResourceId`, for a getter           | nothing                        |
 * | .NET     | it is declared, or in camel case             | nothing, `null` or `false`     |
 *
 * @see https://pkg.go.dev/encoding/json#Marshal
 * @see https://docs.aws.amazon.com/lambda/latest/dg/java-custom-serialization.html
 */
import { isRecord, toRecord } from '../shared/values';

/** A function that used to respond to CloudFormation itself may also return these fields. They have no effect. */
const REPEATED = ['RequestId', 'StackId', 'LogicalResourceId'];

const FIELDS = ['PhysicalResourceId', 'Data', 'NoEcho', 'Status', 'Reason', 'Pending', 'Existed', ...REPEATED];

/** Adds each field of a result under CloudFormation's name for it, and removes those that are not set. */
export function normalizeResult(result: unknown): unknown {
  if (!isRecord(result)) return result;

  // The Python module always adds `Existed` to a pending result, whose state may be any value.
  const isSet = ([name, value]: readonly [string, unknown]): boolean => {
    if (findField(name) !== 'Pending') return value !== null && value !== '';
    return value !== null && ('Existed' in result || (value !== '' && value !== false));
  };

  const fields = Object.entries(result).filter(isSet);
  // A Delete may pass on the response of some API, whose `status` or `pending` is not meant for CloudFormation.
  const given = Object.fromEntries(fields);
  if (listUnknownFields(given).length > 0) return given;

  const normalized = { ...Object.fromEntries(fields.map(([name, value]) => [findField(name), value])), ...given };
  // The constants of an enum in .NET are written `Success` and `Failed`.
  const { Status } = normalized;
  const isStatus = typeof Status === 'string' && /^(?:SUCCESS|FAILED)$/i.test(Status);
  return isStatus ? { ...normalized, Status: Status.toUpperCase() } : normalized;
}

export function listUnknownFields(result: unknown): readonly string[] {
  return Object.keys(toRecord(result)).filter((name) => findField(name) === undefined);
}

function findField(name: string): string | undefined {
  return FIELDS.find((field) => field.toLowerCase() === name.toLowerCase());
}
