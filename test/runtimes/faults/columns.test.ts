/** Which cells of the matrix exist, and what each expects. */
import { findExpectation, type Column } from './columns';
import type { Scenario } from './scenario';
import { aCreate } from '../../support/requests';

const SUCCESS = { status: 'SUCCESS', maxRuns: 0 } as const;

function findCellExpectation(
  placement: Column['placement'],
  transport: Column['transport'],
  scenario: Partial<Scenario> = {},
) {
  const column: Column = {
    title: '',
    placement,
    transport,
    deploy: async () => ({ functionArn: '' }),
    node: '',
    nodeMajor: 24,
  };
  return findExpectation(column, {
    name: '',
    work: 'ok',
    request: (url) => aCreate({ ResponseURL: url }),
    expect: SUCCESS,
    ...scenario,
  });
}

test('there is no case for a relay behind SNS', () => {
  expect(findCellExpectation('relay', 'sns')).toEqual(expect.stringContaining('topic'));
});

test('the overrides for a relay apply only to relays', () => {
  expect(findCellExpectation('relay', 'lambda', { relayed: { maxRuns: 1 } })).toEqual({
    status: 'SUCCESS',
    maxRuns: 1,
  });
  expect(findCellExpectation('relay', 'lambda', { relayed: 'why not' })).toBe('why not');
  expect(findCellExpectation('relay', 'lambda')).toEqual(SUCCESS);
  expect(findCellExpectation('VPC', 'lambda', { relayed: { maxRuns: 1 } })).toEqual(SUCCESS);
});
