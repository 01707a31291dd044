/** Before 0.12.0, a job's version had the value of each secret attribute where it now has a placeholder. */
import { SECRET_END, SECRET_START } from '../../../src/wire/deploy-task';

const PLACEHOLDER = new RegExp(`${SECRET_START}.*?${SECRET_END}`, 's');

/** Whether the versions are equal, except that the deployed one has any values in place of the placeholders. */
export function onlyHidesSecrets(version: unknown, deployed: unknown): boolean {
  if (typeof version !== 'string' || typeof deployed !== 'string' || deployed.includes(SECRET_START)) return false;

  const [first = '', ...between] = version.split(PLACEHOLDER);
  const last = between.pop();
  if (last === undefined || !deployed.startsWith(first)) return false;

  let rest = deployed.slice(first.length);
  for (const part of between) {
    if (!rest.includes(part)) return false;
    rest = rest.slice(rest.indexOf(part) + part.length);
  }
  return rest.endsWith(last);
}
