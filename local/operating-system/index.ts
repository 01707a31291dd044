/** The only place in `local` that knows which operating system it runs on. */
import { OperatingSystem } from './operating-system';
import { POSIX } from './posix';
import { WINDOWS } from './windows';

export function getOperatingSystem(): OperatingSystem {
  return process.platform === 'win32' ? WINDOWS : POSIX;
}
