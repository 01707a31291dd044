/** The demo's steps, and the expected state after each one. */
import type { DemoStackProps } from './demo-stack';
import type { Deployment, Outcome } from '../run-lifecycle';

export interface Expected extends Outcome {
  /** The expected keys in the bucket, each with the title in its configuration. */
  readonly titles: Readonly<Record<string, string>>;
}

export interface Step extends Expected, Deployment<DemoStackProps> {}

/** The key of an object that exists before the stack does. */
export const TAKEN = 'robots.txt';

/** The title shown for an object that the stack does not own. */
export const THEIRS = '(not from this stack)';

export const STEPS: readonly Step[] = [
  {
    title: 'Create: JSON with deploy-time values, and a title with quotes that are escaped correctly',
    props: { title: 'Bob\'s "Shop" \\o/', timeoutSeconds: 10 },
    status: 'CREATE_COMPLETE',
    titles: { [TAKEN]: THEIRS, 'config.json': 'Bob\'s "Shop" \\o/' },
  },
  {
    title: 'Update in place',
    props: { title: 'Shop', timeoutSeconds: 10 },
    status: 'UPDATE_COMPLETE',
    titles: { [TAKEN]: THEIRS, 'config.json': 'Shop' },
  },
  {
    title: 'Replacement: a new key. The old object is deleted after the new one is written',
    props: { title: 'Shop', timeoutSeconds: 10, configKey: 'v2/config.json' },
    status: 'UPDATE_COMPLETE',
    titles: { [TAKEN]: THEIRS, 'v2/config.json': 'Shop' },
  },
  {
    title: 'A replacement whose sibling fails: the new object is deleted, and the old one is untouched',
    props: { title: 'Market', timeoutSeconds: 10, configKey: 'v3/config.json', sibling: 'fails' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    titles: { [TAKEN]: THEIRS, 'v2/config.json': 'Shop' },
    reason: /the sibling could not be created/,
  },
  {
    title: 'A key that is already in use: the object is kept, and the error explains the fix',
    props: { title: 'Shop', timeoutSeconds: 10, configKey: TAKEN },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    titles: { [TAKEN]: THEIRS, 'v2/config.json': 'Shop' },
    reason: /s3:\/\/site\/robots\.txt.*\boverwrite\b/s,
  },
];

export const DESTROYED: Expected = {
  title: 'Destroy: only the object that existed before remains',
  status: 'DELETE_COMPLETE',
  titles: { [TAKEN]: THEIRS },
};
