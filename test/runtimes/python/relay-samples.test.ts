/** The manual's functions for a RelayProvider spare a thing that their failed Create did not create. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PYTHON } from './support';
import { createEvent, deleteEvent } from '../../../local';
import { NOTHING_CREATED, UNKNOWN } from '../../../src/wire';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';

/** A service for the samples. With `is_taken`, every name belongs to somebody else. */
const SERVICE = `
import json, sys
events, is_taken = json.load(sys.stdin)
owners, dropped = {}, []

def create_or_alter(name, owner):
    if is_taken:
        raise ValueError("taken")
    owners[name] = owner

put = restore_unless_there = create_or_alter
owner_of, drop = owners.get, dropped.append
`;

/** Sends the Create, and then each Delete. One without an ID gets the one that the Create returned. */
const PLAY = `
try:
    created = handler(events[0], None)
except ValueError:
    created = {}
for event in events[1:]:
    handler({**event, "PhysicalResourceId": event["PhysicalResourceId"] or created["PhysicalResourceId"]}, None)
print(len(dropped))
`;

const SAMPLES = ['providers/relay-provider.md', 'operate/moving-from-aws-cdk-lib.md'].flatMap((page) =>
  parseCodeBlocks(readFileSync(join(__dirname, '..', '..', '..', 'docs', page), 'utf8'))
    .filter(({ code }) => code.includes('def handler(event'))
    .map(({ code }, index) => ({ name: `sample ${index + 1} of ${page}`, code })),
);

function countDropped(code: string, ids: readonly string[], { isTaken }: { readonly isTaken: boolean }): number {
  const create = createEvent({ ResourceProperties: { Name: 'bob', Snapshot: 'monday' } });
  const { StackId, ResourceProperties } = create;
  const deletes = ids.map((PhysicalResourceId) => deleteEvent({ StackId, ResourceProperties, PhysicalResourceId }));
  const input = JSON.stringify([[create, ...deletes], isTaken]);
  return Number(execFileSync(PYTHON, ['-c', SERVICE + code + PLAY], { input, encoding: 'utf8' }));
}

test('both pages have samples', () => {
  expect(SAMPLES.length).toBeGreaterThanOrEqual(3);
});

test.each(SAMPLES)('$name deletes its own thing, and nothing after a failed Create', ({ code }) => {
  const placeholders = [NOTHING_CREATED, UNKNOWN, 'LocalStack-Resource-1DF2CF5BE0AB'];

  expect(countDropped(code, [''], { isTaken: false })).toBe(1);
  expect(countDropped(code, placeholders, { isTaken: true })).toBe(0);
});
