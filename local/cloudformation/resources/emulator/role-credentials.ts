/**
 * Gives each function the credentials of its role, for an emulator that enforces permissions.
 *
 * The emulator evaluates the role's current policies for each call, so a session needs no renewal when they change.
 * ministack lets its root user assume a role that trusts only a service.
 */
import { Emulator } from './emulator';
import { readElement } from './xml';
import { LOCAL_ROLE_VARIABLE, RESPONDER_DESCRIPTION } from '../../../../src/wire';
import { AssumeRole } from '../../../lambda/execution-environment';
import { parseFunctionArn } from '../../../lambda/function-definition';

/**
 * The longest session. ministack does not compare it with the role's `MaxSessionDuration`, as AWS does.
 *
 * https://docs.aws.amazon.com/STS/latest/APIReference/API_AssumeRole.html
 */
const MAX_SESSION_SECONDS = 43_200;

/**
 * @param warn is called once for each function that cannot assume its role
 * @param onFirstRole is called once, when the first function other than the responder has assumed its role
 */
export function createAssumeRole(
  emulator: Emulator,
  warn: (message: string) => void,
  onFirstRole?: () => void,
): AssumeRole {
  const unrestricted = new Set<string>();
  let hasAssumedRole = false;

  return async ({ functionName, functionArn, configuration }): ReturnType<AssumeRole> => {
    const roleArn = String(configuration?.Role);
    const request = {
      Action: 'AssumeRole',
      Version: '2011-06-15',
      RoleArn: roleArn,
      RoleSessionName: functionName,
      DurationSeconds: String(MAX_SESSION_SECONDS),
    };

    const { region } = parseFunctionArn(functionArn);
    const response = await emulator.query('sts', region, request).catch(() => undefined);
    // The emulator has stopped. The function still runs, because it may not need it, and its calls report that.
    if (response === undefined) return {};

    const accessKeyId = readElement(response, 'AccessKeyId');
    if (accessKeyId === undefined) {
      const cause = `the emulator does not have its role, or does not let it assume that role: ${roleArn}`;
      if (!unrestricted.has(functionArn)) warn(`${functionName} runs unrestricted, because ${cause}`);
      unrestricted.add(functionArn);
      return {};
    }

    // The responder also runs after an unrestricted function, and its own role shows nothing about that one.
    if (!hasAssumedRole && configuration?.Description !== RESPONDER_DESCRIPTION) {
      hasAssumedRole = true;
      onFirstRole?.();
    }

    return {
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: readElement(response, 'SecretAccessKey') ?? '',
      AWS_SESSION_TOKEN: readElement(response, 'SessionToken') ?? '',
      [LOCAL_ROLE_VARIABLE]: roleArn,
    };
  };
}
