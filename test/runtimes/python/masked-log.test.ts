/** Real loggers under Amazon's client, which writes to a descriptor of its own, as in Lambda. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { aPythonFunction, PYTHON } from './support';
import { aHost } from '../../local/lambda/fixture';
import { aFolder, ROOT } from '../../src/support';
import { aCreate, aSignedUrl } from '../../support/requests';
import { findJson, LOGIN, MARK, readFrames } from '../masked-log';

/** Runs before the client, which reads the variable when it starts. */
const OPEN_LOG = `import os
os.environ["_LAMBDA_TELEMETRY_LOG_FD"] = str(os.open(os.environ["FRAMES"], os.O_WRONLY | os.O_CREAT))`;

const CODE = `import json, logging, os, sys, threading
from aws_lambda_powertools import Logger, Metrics
from custom_resource_kit import Handler

handler = Handler()
powertools, metrics = Logger(), Metrics(namespace="orders")
powertools._logger.propagate = False

def fail(password):
    raise PermissionError(f"lost {password}")

@handler.apply
def apply(request):
    login = json.loads(request.mask(os.environ["LOGIN"]))
    password = login["password"]
    print("print", password, login)
    sys.stdout.buffer.write(f"bytes {password}\\n".encode())
    logging.warning("logging %s %r", password, login, extra={"password": password})
    logging.error("failed", exc_info=ValueError(f"rejected {password}"))
    powertools.info("powertools", login=login, port=5432, driver="postgres")
    metrics.add_metadata("password", password)
    metrics.add_metric("Rows", "Count", 154320)
    metrics.flush_metrics()
    thread = threading.Thread(target=fail, args=[password])
    thread.start()
    thread.join()
`;

test.each(['Text', 'JSON'])(
  'in the format %s, no logger writes a masked secret, and lines stay valid',
  async (format) => {
    const folder = aFolder({ 'sitecustomize.py': OPEN_LOG });
    const environment = { LOGIN, PYTHONPATH: folder, FRAMES: join(folder, 'frames'), AWS_LAMBDA_LOG_FORMAT: format };
    const definition = aPythonFunction(CODE, { timeoutSeconds: 30, environment });
    cpSync(join(ROOT, 'assets/python'), definition.codePath, { recursive: true });
    const printed: string[] = [];
    const { host } = aHost({
      python: PYTHON,
      runtimeClient: 'aws-lambda-ric',
      log: ({ message }) => printed.push(message),
    });
    host.putFunction(definition);

    // A Python handler returns its response, so it never calls this URL.
    const { payload } = await host.invoke(
      definition.functionArn,
      aCreate({ ResponseURL: aSignedUrl('http://127.0.0.1') }),
    );
    await host.close();
    const frames = readFrames(environment.FRAMES);

    expect(payload).toMatchObject({ Status: 'SUCCESS' });
    expect([...frames, ...printed].filter((line) => line.includes(MARK))).toEqual([]);
    expect(frames.join()).toMatch(/logging \*\*\*.*rejected \*\*\*/s);
    for (const text of ['print ***', 'bytes ***', 'lost ***']) expect(printed.join()).toContain(text);
    expect(findJson(printed, '"powertools"')).toMatchObject({ port: 5432, driver: 'postgres' });
    expect(findJson(printed, '"Rows"')).toMatchObject({
      _aws: { CloudWatchMetrics: [{ Namespace: 'orders' }] },
      Rows: [154320],
      password: '***',
    });
    if (format === 'JSON') expect(findJson(frames, 'logging ***')).toMatchObject({ level: 'WARNING', password: '***' });
  },
);
