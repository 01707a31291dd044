/** The parts of .ci/run. A part that a list omits would never run, and nothing would fail. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

const ROOT = join(__dirname, '..', '..');
const GATE = join(ROOT, '.ci/run');
const SCRIPT = readFileSync(GATE, 'utf8');
const PARTS = [...SCRIPT.matchAll(/^part_(\w+)\(\)/gm)].map(([, name]) => name);

test('the whole gate runs every part', () => {
  expect(SCRIPT).toContain(`readonly PARTS=(${PARTS.join(' ')})`);
});

test('a pull request runs every part', () => {
  const workflow = parse(readFileSync(join(ROOT, '.github/workflows/gate.yml'), 'utf8'));

  expect(workflow.jobs.gate.strategy.matrix.part).toEqual(PARTS);
});

test.each(['lints', 'lint runtimes', '--all lints'])('"%s" is rejected, and the parts are listed', (line) => {
  const { status, stderr } = spawnSync(GATE, line.split(' '), { encoding: 'utf8' });

  expect(status).toBe(2);
  expect(stderr).toContain(PARTS.join(' '));
});
