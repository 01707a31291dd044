/**
 * Random adoptions and moves of things whose IDs the service assigns, in two stacks, with mistakes and rollbacks.
 * story.ts draws them, lifecycle.ts plays them, and world.ts has the rules.
 */
import { testAdoptions } from './play';
import { TYPESCRIPT } from '../scenarios/handlers';

testAdoptions(TYPESCRIPT);
