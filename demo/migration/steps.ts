/** The demo's steps, and the expected state after each one. */
import type { Deployment, Outcome } from '../run-lifecycle';

/** The SQL files in addition to the example's, by name. */
export type Files = Readonly<Record<string, string>>;

export interface Expected extends Outcome {
  /** The columns of the table `products`. */
  readonly columns: string;
  /** How often the migration's function has run since the first step. */
  readonly runs: number;
}

export interface Step extends Expected, Deployment<Files> {
  readonly version: string;
  /** The types of the database, the task and the application, in the order of their events. */
  readonly order?: string;
}

const PRICE: Files = { '003-add-price.sql': 'ALTER TABLE products ADD COLUMN price numeric;' };
const WITH_SKU = { columns: 'id, name, sku', version: '002-add-sku' };
const WITH_PRICE = { columns: 'id, name, sku, price', version: '003-add-price' };

export const STEPS: readonly Step[] = [
  {
    title: 'Migrate: a DeployTask applies two SQL files before the application is created',
    props: {},
    status: 'CREATE_COMPLETE',
    order: 'AWS::RDS::DBInstance, Custom::DeployTask, AWS::Lambda::Function',
    runs: 1,
    ...WITH_SKU,
  },
  { title: 'No change: no migration runs', props: {}, status: 'CREATE_COMPLETE', runs: 1, ...WITH_SKU },
  { title: 'A new file: only that one is applied', props: PRICE, status: 'UPDATE_COMPLETE', runs: 2, ...WITH_PRICE },
  {
    title: "A broken file: the deployment fails with PostgreSQL's error, and the file leaves nothing behind",
    props: { ...PRICE, '004-add-stock.sql': 'ALTER TABLE products ADD stock int; ALTER TABLE products ADD sku text;' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: /004-add-stock\.sql: column "sku" of relation "products" already exists/,
    // The rollback does not run the function again.
    runs: 3,
    ...WITH_PRICE,
  },
];

export const DESTROYED: Expected = {
  title: 'Destroy: no migration runs',
  status: 'DELETE_COMPLETE',
  columns: WITH_PRICE.columns,
  runs: 3,
};
