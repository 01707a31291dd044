/** A second emulator that checks signatures and permissions, so S3, IAM, STS and KMS behave as for a role. */
import { ONE_LOCAL_PORT, startMinistack } from './ministack';
import type { EmulatorProcess } from '../../../support/emulator-process';

/** The credentials that the emulator treats as the account's root user. */
export const ROOT_CREDENTIALS = { accessKeyId: 'test', secretAccessKey: 'test' };

export type AuthorizingEmulator = EmulatorProcess;

export async function startAuthorizingEmulator(): Promise<AuthorizingEmulator> {
  return startMinistack({ ...ONE_LOCAL_PORT, AUTH: 'true' });
}
