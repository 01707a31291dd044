/** Runs the handlers of ../../lifecycles/scenarios in Python. One interpreter stands for all execution environments. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { PYTHON } from './support';
import type { Kind } from '../../lifecycles/scenarios/handlers';
import { withResponder } from '../../lifecycles/scenarios/invocations';
import { aSuccess } from '../../support/records';

const interpreter = spawn(PYTHON, [join(__dirname, 'handlers', 'scenarios.py')], {
  env: { ...process.env, PYTHONPATH: join(__dirname, '../../../python'), PYTHONDONTWRITEBYTECODE: '1' },
  stdio: ['pipe', 'pipe', 'inherit'],
});
const replies = createInterface(interpreter.stdout);
afterAll(async () => {
  interpreter.stdin.end();
  await once(interpreter, 'exit');
});

let processes = 0;

export const IN_PYTHON: Kind = {
  name: 'python',
  start(shape, service, warnings) {
    const process = (processes += 1);
    return withResponder(async (event, put) => {
      interpreter.stdin.write(`${JSON.stringify({ process, shape, service, event })}\n`);
      const [line] = await once(replies, 'line');
      const reply = JSON.parse(line);
      Object.assign(service, reply.service);
      warnings.push(...reply.warnings);
      for (const body of reply.sent) await put('', { body, timeoutMs: 0 });
      return aSuccess(event, reply.result);
    });
  },
};
