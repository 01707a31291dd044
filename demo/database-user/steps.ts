/** The demo's steps, and the expected state after each one. */
import type { DemoStackProps } from './demo-stack';
import type { Role } from '../../test/support/fakes/embedded-database';
import type { Deployment, Outcome } from '../run-lifecycle';

/** The expected contents of the database. */
export interface Expected extends Outcome {
  readonly roles: readonly Role[];
}

export interface Step extends Expected, Deployment<DemoStackProps> {
  readonly outputs?: (environment: Readonly<Record<string, string>>) => string;
}

const endpoint: Step['outputs'] = ({ PGHOST, PGPORT }) => `${PGHOST}:${PGPORT}`;
const SHOP: Role = { name: 'shop', connections: 10, database: 'shop' };

export const STEPS: readonly Step[] = [
  {
    title: 'Create: a role with a database and a connection limit',
    props: { userName: 'app', connections: 5 },
    status: 'CREATE_COMPLETE',
    roles: [{ name: 'app', connections: 5, database: 'app' }],
    outputs: endpoint,
  },
  {
    title: 'Update in place: a new connection limit',
    props: { userName: 'app', connections: 10 },
    status: 'UPDATE_COMPLETE',
    roles: [{ name: 'app', connections: 10, database: 'app' }],
  },
  {
    title: 'Replacement: a new name. CloudFormation deletes the old user after the new one is created',
    props: { userName: 'shop', connections: 10 },
    status: 'UPDATE_COMPLETE',
    roles: [SHOP],
    outputs: endpoint,
  },
  {
    title: 'A failed update: PostgreSQL rejects it, and the stack rolls back',
    props: { userName: 'shop', connections: -5 },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    roles: [SHOP],
    reason: /invalid connection limit: -5/,
  },
  {
    title: 'A replacement whose sibling fails: the new user is deleted, and the old one is kept',
    props: { userName: 'billing', connections: 10, sibling: 'throw' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    roles: [SHOP],
    reason: /the sibling could not be created/,
  },
  {
    title: 'A handler that calls process.exit: the failure is still reported',
    props: { userName: 'shop', connections: 20, sibling: 'exit' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    roles: [SHOP],
    reason: /exit status 3/,
  },
  {
    title: 'A handler that hangs: the runtime reports the failure before Lambda stops it',
    props: { userName: 'shop', connections: 20, sibling: 'hang' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    roles: [SHOP],
    // Only the runtime knows the log stream.
    reason: /\btimeout\b.*log stream/is,
  },
  {
    title: 'A handler that blocks the event loop: Lambda stops it, and the responder reports the failure',
    props: { userName: 'shop', connections: 20, sibling: 'block' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    roles: [SHOP],
    // Lambda's own error states the timeout as 4.00 seconds.
    reason: /\b4\.00\b.*\btimeout\b/s,
  },
];

export const DESTROYED: Expected = { title: 'Destroy: everything is deleted', status: 'DELETE_COMPLETE', roles: [] };
