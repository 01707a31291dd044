/**
 * Simulates a slow service with files. A domain is ready, or deleted, after the number of polls in `Looks`.
 */
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { defineHandler } from '../../../../../lambda/runtime';

const world = String(process.env.WORLD);
const file = (id: string) => `${world}/${id}`;
const record = (line: string) => appendFileSync(`${world}/journal`, `${line}\n`);

export const handler = defineHandler({
  create: async ({ properties, defaultPhysicalResourceId: id }) => {
    record(`create ${id}`);
    writeFileSync(file(id), String(properties.Looks));
    return { physicalResourceId: id, pending: { looks: 0 } };
  },
  update: ({ physicalResourceId: id, properties }) => {
    record(`update ${id}`);
    writeFileSync(file(id), String(properties.Looks));
    return { pending: { looks: 0 } };
  },
  delete: ({ physicalResourceId: id }) => {
    record(`delete ${id}`);
    if (!existsSync(file(id))) return undefined;
    writeFileSync(file(id), '1');
    return { pending: { looks: 0 } };
  },
  deleteUnknown: 'delete',
  poll: ({ physicalResourceId: id, pending: { looks }, properties, requestType }) => {
    record(`poll ${requestType} ${looks}`);
    if (!existsSync(file(id))) throw new Error(`domain ${id} is gone`);
    if (looks < Number(readFileSync(file(id), 'utf8'))) {
      if (requestType !== 'Delete' && Number(properties.ThrowsAt) === looks) {
        throw new Error('the domain is misconfigured');
      }
      if (
        requestType !== 'Delete' &&
        Number(properties.DiesAt) === looks &&
        !(properties.Once && existsSync(`${world}/died`))
      ) {
        writeFileSync(`${world}/died`, '');
        process.kill(process.pid, 'SIGKILL');
      }
      return { pending: { looks: looks + 1 } };
    }
    if (requestType === 'Delete') {
      rmSync(file(id));
      return undefined;
    }
    return { outputs: { Endpoint: `${id}.example.com`, Looks: looks } };
  },
});
