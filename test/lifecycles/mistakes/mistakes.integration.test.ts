/** ../../runtimes/python/mistakes.test.ts plays the same table with handlers in Python. */
import { testMistakes } from './play';

testMistakes('typescript');
