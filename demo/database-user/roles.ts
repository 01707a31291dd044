import type { Role } from '../../test/fakes/embedded-database';

/** Such as `app (5 connections, database app)`. */
export function describeRoles(roles: readonly Role[]): string {
  if (roles.length === 0) return 'no role';
  return roles
    .map(({ name, connections, database }) => `${name} (${connections} connections, database ${database ?? 'none'})`)
    .join(', ');
}
