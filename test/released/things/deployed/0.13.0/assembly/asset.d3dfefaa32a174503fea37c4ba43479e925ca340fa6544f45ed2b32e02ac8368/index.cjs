/** A function without the runtime. */
const { randomUUID } = require('node:crypto');
const { existsSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const path = require('node:path');

const locate = (id) => path.join(process.env.THINGS, id);

exports.handler = async ({ RequestType, PhysicalResourceId, ResourceProperties: { zone, name, size } }) => {
  if (RequestType === 'Delete') return rmSync(locate(PhysicalResourceId), { force: true });

  const id = `${name}.${zone}`;
  const { data = randomUUID() } = existsSync(locate(id)) ? JSON.parse(readFileSync(locate(id), 'utf8')) : {};
  writeFileSync(locate(id), JSON.stringify({ size: Number(size), data }));
  return { PhysicalResourceId: id };
};
