/** Plays the table of ../../lifecycles/scenarios against the Python module. */
import { IN_PYTHON } from './scenario-handlers';
import { testScenarios } from '../../lifecycles/scenarios/play';

testScenarios(IN_PYTHON);
