/** The parts of .ci/run, and its summary. A part that a list omits would never run, and nothing would fail. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { aFolder, removeTemporaryFolders } from '../src/support';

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

describe('the summary', () => {
  afterAll(removeTemporaryFolders);

  /** Runs the commands with the gate's functions, and then ends as the gate does. */
  function finishAfter(commands: string) {
    const functions = SCRIPT.match(/^(finish|print_times|to_seconds)\(\) \{$.*?^\}$/gms) ?? [];
    const script = [...functions, 'await_all() { wait; }', 'logs=$1 passed=3 failed=0', commands, 'finish'].join('\n');
    const { status, stdout } = spawnSync('bash', ['-uc', script, 'gate', aFolder({})], { encoding: 'utf8' });
    return { status, lines: stdout.trimEnd().split('\n') };
  }

  test('has the CPU time of a check that ran in the background, before the count', () => {
    const { status, lines } = finishAfter("node -e 'while (process.cpuUsage().user < 1.1e6) crypto.randomUUID()' &");

    expect(status).toBe(0);
    expect(lines).toEqual([expect.stringMatching(/^CPU time: [1-9]\d* s, wall time: \d+ s$/), '3 passed, 0 failed']);
  });

  test.each(['61m8.250s 2m9.031s', '61m8,250s 2m9,031s'])('adds the user and system time in "%s"', (children) => {
    const { lines } = finishAfter(`times() { echo '0m0.100s 0m0.100s'; echo '${children}'; }`);

    expect(lines[0]).toContain('CPU time: 3797 s,');
  });

  test('of a failed run has the failures, the times and then the count', () => {
    const { status, lines } = finishAfter('failed=1 failed_checks=(awslint)');

    expect(status).toBe(1);
    expect(lines).toEqual(['=== failed', 'awslint', expect.stringMatching(/^CPU time: /), '3 passed, 1 failed']);
  });
});
