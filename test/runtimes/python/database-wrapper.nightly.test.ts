import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { PYTHON } from './support';
import { DATABASE_WRAPPER } from '../../../src/wire/deploy-task';
import { describeWrapper } from '../../lambda/database/scenarios';
import { aFolder, ROOT } from '../../src/support';

const BEHAVIORS = {
  return: 'return [url, os.environ.get("PGSSLMODE")]',
  throw: [
    'from psycopg.sql import quote',
    'password = unquote(urlsplit(url).password)',
    'raise TypeError(f"Invalid {url} with {password}{quote(password)}") from ValueError(url)',
  ].join('; '),
};

describeWrapper({
  tls: ['', 'require'],
  prepare: (behavior, remainingMs) => {
    const cwd = aFolder({
      'index.py': `import os
from urllib.parse import unquote, urlsplit
url = os.environ["DATABASE_URL"]
def handler(event, context):
    ${BEHAVIORS[behavior]}`,
    });
    cpSync(join(ROOT, 'assets/python'), cwd, { recursive: true });
    cpSync(join(ROOT, 'assets/database/wrapper.py'), join(cwd, `${DATABASE_WRAPPER}.py`));
    const context = `types.SimpleNamespace(get_remaining_time_in_millis=lambda: ${remainingMs})`;
    return {
      command: PYTHON,
      args: [
        '-c',
        `import json, types, ${DATABASE_WRAPPER} as wrapper; print(json.dumps(wrapper.handler({}, ${context})))`,
      ],
      cwd,
    };
  },
});
