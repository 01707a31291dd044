/**
 * Random lifecycles of a named thing, in a service that folds names, with other owners, retained things and faults.
 * story.ts draws them, lifecycle.ts plays them, and judge.ts has the rules. The files in moves/ do the same for
 * `movedFrom` and `adopt`, with two stacks.
 */
import { startTypeScript } from './handlers';
import { testStories } from './play';

testStories('TypeScript', startTypeScript);
