import type { Role } from '../../test/support/fakes/embedded-database';

/** Describes the roles, for example as `app (5 connections, database app)`. */
export function describeRoles(roles: readonly Role[]): string {
  if (roles.length === 0) return 'no role';
  return roles
    .map(({ name, connections, database }) => `${name} (${connections} connections, database ${database ?? 'none'})`)
    .join(', ');
}
