/** The demo's steps, and the expected state after each one. */
import type { DemoStackProps } from './demo-stack';
import type { Deployment, Outcome } from '../run-lifecycle';

export interface Expected extends Outcome {
  readonly files: readonly string[];
  /** The title of the page, or undefined if there is no page. */
  readonly pageTitle?: string;
  /** The paths invalidated in CloudFront since the previous step. */
  readonly invalidated: readonly string[];
}

export interface Step extends Expected, Deployment<DemoStackProps> {}

export const STEPS: readonly Step[] = [
  {
    title: 'Create: the site is uploaded',
    props: { version: 'one' },
    status: 'CREATE_COMPLETE',
    files: ['greeting-one.js', 'index.html', 'style.css'],
    pageTitle: 'one',
    invalidated: ['/*'],
  },
  {
    title: 'Update: pages are uploaded last, and open pages can still load the old script',
    props: { version: 'two' },
    status: 'UPDATE_COMPLETE',
    files: ['greeting-one.js', 'greeting-two.js', 'index.html', 'style.css'],
    pageTitle: 'two',
    invalidated: ['/*'],
  },
  {
    title: 'An update whose sibling fails: the previous release is restored',
    props: { version: 'three', sibling: 'fails' },
    status: 'UPDATE_ROLLBACK_COMPLETE',
    files: ['greeting-two.js', 'index.html', 'style.css'],
    pageTitle: 'two',
    invalidated: ['/*'],
    reason: /the sibling could not be created/,
  },
  {
    title: 'The next update: no file from the failed release returns',
    props: { version: 'four' },
    status: 'UPDATE_COMPLETE',
    files: ['greeting-four.js', 'greeting-two.js', 'index.html', 'style.css'],
    pageTitle: 'four',
    invalidated: ['/*'],
  },
];

export const DESTROYED: Expected = {
  title: 'Destroy: everything is deleted',
  status: 'DELETE_COMPLETE',
  files: [],
  invalidated: ['/*'],
};
