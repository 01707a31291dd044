/**
 * A fake of the calls to AWS Secrets Manager that examples/oauth-client makes. test/emulators/ministack runs them
 * against ministack.
 */
import type { ServiceResponse } from './http-service';

export class SecretStore {
  /** By name. */
  readonly values = new Map<string, string>();
  /** The names of the secrets that are in their recovery window. */
  readonly scheduled = new Set<string>();

  respond(action: string, input: Readonly<Record<string, unknown>>): ServiceResponse {
    const name = String(input.Name ?? input.SecretId);
    if (action === 'CreateSecret' && this.values.has(name)) return toError('ResourceExistsException');
    if (action !== 'CreateSecret' && !this.values.has(name)) return toError('ResourceNotFoundException');
    switch (action) {
      case 'DescribeSecret':
        return { status: 200, body: { DeletedDate: this.scheduled.has(name) ? 1 : undefined } };
      case 'GetSecretValue':
        return { status: 200, body: { SecretString: this.values.get(name) } };
      case 'CreateSecret':
      case 'PutSecretValue':
        this.values.set(name, String(input.SecretString));
        return { status: 200, body: {} };
      case 'DeleteSecret':
        if (input.ForceDeleteWithoutRecovery === true) this.values.delete(name);
        else this.scheduled.add(name);
        return { status: 200, body: {} };
      default:
        return toError('UnknownOperationException');
    }
  }
}

function toError(type: string): ServiceResponse {
  return { status: 400, body: { __type: type, message: type } };
}
