/** What the demo does, and what has to be true after each step. */
import type { DemoStackProps } from './demo-stack';
import type { Deployment, Ending } from '../play-life';

export interface Found extends Ending {
  readonly files: readonly string[];
  /** What the page says; undefined when there is none. */
  readonly says?: string;
  /** Paths that CloudFront was asked to invalidate since the step before. */
  readonly purged: readonly string[];
}

export interface Step extends Found, Deployment<DemoStackProps> {}

export const STEPS: readonly Step[] = [
  {
    title: 'Create: the site is there',
    props: { version: 'one' },
    status: 'CREATE_COMPLETE',
    files: ['greeting-one.js', 'index.html', 'style.css'],
    says: 'one',
    purged: ['/*'],
  },
  {
    title: 'Update: new files first, pages last; open pages still find the old script',
    props: { version: 'two' },
    status: 'UPDATE_COMPLETE',
    files: ['greeting-one.js', 'greeting-two.js', 'index.html', 'style.css'],
    says: 'two',
    purged: ['/*'],
  },
  {
    title: 'An update whose sibling fails: the release before is back',
    props: { version: 'three', sibling: 'fails' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    files: ['greeting-two.js', 'index.html', 'style.css'],
    says: 'two',
    purged: ['/*'],
    reason: /the sibling could not be made/,
  },
  {
    title: 'The next update: nothing of the failed release returns',
    props: { version: 'four' },
    status: 'UPDATE_COMPLETE',
    files: ['greeting-four.js', 'greeting-two.js', 'index.html', 'style.css'],
    says: 'four',
    purged: ['/*'],
  },
];

export const DESTROYED: Found = {
  title: 'Destroy: nothing is left',
  status: 'DELETE_COMPLETE',
  files: [],
  purged: ['/*'],
};
