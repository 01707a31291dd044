/** A function without the runtime. Every Create and Update recreates its thing, so a needless request is noticed. */
const { randomUUID } = require('node:crypto');
const { rmSync, writeFileSync } = require('node:fs');
const path = require('node:path');

exports.handler = async ({ RequestType, ResourceProperties: { name, size } }) => {
  const file = path.join(process.env.THINGS, name);
  if (RequestType === 'Delete') return rmSync(file, { force: true });
  writeFileSync(file, JSON.stringify({ size: Number(size), data: randomUUID() }));
  return { PhysicalResourceId: name };
};
