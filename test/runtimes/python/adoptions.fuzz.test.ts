/** Plays the random adoptions and moves of ../../lifecycles/adoptions against the Python module. */
import { IN_PYTHON } from './scenario-handlers';
import { testAdoptions } from '../../lifecycles/adoptions/play';

testAdoptions(IN_PYTHON);
