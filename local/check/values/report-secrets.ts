/** Keeps secrets out of what the check prints. */
import { Secrets } from '../../../lambda/shared/secrets';

/** Matches `://user:password@`, up to the last `@` before the path. */
const URL_LOGIN = /(:\/\/[^\s:/]*:)[^\s/?#"]+@/g;

/**
 * Also masks the password in every URL, because a name such as `DATABASE_URL` does not reveal it. It is masked only
 * there, since a test database's password is often an ordinary word of the report, such as `postgres`.
 */
export class ReportSecrets extends Secrets {
  /** A flag such as `AllowUsersToChangePassword` would mask every other `true`, and its mask would hide nothing. */
  override addValues(values: readonly unknown[]): void {
    super.addValues(values.filter((value) => !isFlag(value)));
  }

  override mask(message: string): string {
    return super.mask(message).replace(URL_LOGIN, '$1***@');
  }
}

/** CloudFormation sends a boolean as a string. */
export function isFlag(value: unknown): boolean {
  return typeof value === 'boolean' || (typeof value === 'string' && /^(?:true|false)$/i.test(value));
}
