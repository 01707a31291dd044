/** The demo's steps, and the expected state after each one. */
import type { RestoreStackProps } from '../../examples/long-restore/stack';
import type { Deployment, Outcome } from '../run-lifecycle';

export type DemoStackProps = Required<Pick<RestoreStackProps, 'table' | 'rowsAtATime'>>;

export interface Expected extends Outcome {
  /** The newest ID in each table outside the archive. */
  readonly tables: Readonly<Record<string, number>>;
}

export interface Step extends Expected, Deployment<DemoStackProps> {}

export const STEPS: readonly Step[] = [
  {
    title: 'Create: the table is restored in four batches, and no function runs between them',
    props: { table: 'orders', rowsAtATime: 2_500 },
    status: 'CREATE_COMPLETE',
    tables: { orders: 10_000 },
  },
  {
    title: 'A restore that fails halfway: the partial copy is deleted, and the old table is kept',
    props: { table: 'payments', rowsAtATime: 2_500 },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    tables: { orders: 10_000 },
    reason: /violates check constraint "amount_is_positive"/,
  },
  {
    title: 'Replacement: the old table is deleted after the new one is complete',
    props: { table: 'customers', rowsAtATime: 2_500 },
    status: 'UPDATE_COMPLETE',
    tables: { customers: 500 },
  },
];

export const DESTROYED: Expected = {
  title: 'Destroy: only the archive remains',
  status: 'DELETE_COMPLETE',
  tables: {},
};
