// Measures the CPU time of a probe that bundles, on Linux. The shell's `times` also counts child processes.
const { execFileSync } = require('node:child_process');
const { readdirSync, readFileSync, writeSync } = require('node:fs');

/** Starts the probe again in `cwd` to run `work`, and prints the milliseconds of that process and its children. */
exports.printCpuTime = (work, cwd) => {
  if (process.argv.at(-1) !== 'child') {
    console.log(measure(cwd));
    return;
  }

  work();
  // `times` misses the children that are still running, such as esbuild's service. Once they end, it would count them.
  writeSync(1, `running ${measureChildren()}\n`);
  process.exit();
};

/** Returns the CPU time of the children that are still running, in ms. Linux counts it in hundredths of a second. */
function measureChildren() {
  const pids = readdirSync('/proc/self/task').flatMap((task) =>
    readFileSync(`/proc/self/task/${task}/children`, 'utf8').split(' ').filter(Boolean),
  );
  const fields = pids.map((pid) => readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' '));
  return fields.reduce((sum, one) => sum + (Number(one[11]) + Number(one[12])) * 10, 0);
}

function measure(cwd) {
  const command = ['-c', '"$@" && times', 'bash', process.execPath, ...process.argv.slice(1), 'child'];
  const env = { ...process.env, CDK_VALIDATION: 'false' };
  const output = execFileSync('bash', command, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  const seconds = [...output.matchAll(/(\d+)m([\d.,]+)s/g)].map(([, m, s]) => m * 60 + Number(s.replace(',', '.')));
  return seconds.reduce((sum, one) => sum + one * 1000, Number(/^running (\d+)/m.exec(output)?.[1] ?? 0));
}
