/** Plays the random lifecycles of ../../lifecycles/named against the Python module. One interpreter stands for all processes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { PYTHON } from './support';
import { formatError } from '../../../lambda/shared/reason';
import { clock } from '../../lifecycles/named/clock';
import type { Environment } from '../../lifecycles/named/handlers';
import { testStories } from '../../lifecycles/named/play';
import type { Api, Call } from '../../lifecycles/named/service';
import type { Design } from '../../lifecycles/named/story';

const interpreter = spawn(PYTHON, [join(__dirname, 'handlers', 'named_lifecycles.py')], {
  env: { ...process.env, PYTHONPATH: join(__dirname, '../../../python'), PYTHONDONTWRITEBYTECODE: '1' },
  stdio: ['pipe', 'pipe', 'inherit'],
});
const lines = createInterface(interpreter.stdout)[Symbol.asyncIterator]();
afterAll(async () => {
  interpreter.stdin.end();
  await once(interpreter, 'exit');
});

function send(message: object): void {
  interpreter.stdin.write(`${JSON.stringify(message)}\n`);
}

async function serve(api: Api, call: Call): Promise<object> {
  try {
    return { reply: await api(call) };
  } catch (error) {
    return { error: formatError(error) };
  }
}

let processes = 0;

function startPython(design: Design): Environment {
  const process = (processes += 1);
  return {
    invoke: async (event, { api, warn }) => {
      send({ process, design, event, nowMs: clock.now() });
      for (;;) {
        const { warning, sleepMs, call, result } = JSON.parse((await lines.next()).value);
        if (warning !== undefined) warn(warning);
        else if (sleepMs !== undefined) clock.wait(sleepMs);
        else if (call === undefined) return result;
        else send(await serve(api, call));
      }
    },
    // The module keeps nothing in /tmp.
    restart: () => startPython(design),
  };
}

testStories('Python', startPython);
