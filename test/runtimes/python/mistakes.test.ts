/** Plays the table of ../../lifecycles/mistakes with handlers in Python. */
import { PYTHON } from './support';
import { testMistakes } from '../../lifecycles/mistakes/play';

testMistakes('python', { python: PYTHON });
