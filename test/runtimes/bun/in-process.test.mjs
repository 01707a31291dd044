/** Runs handlers of each kind with the built package. run.sh starts this file in Node.js and in Bun. */
import assert from 'node:assert/strict';
import { request } from 'node:https';
import { createRequire } from 'node:module';
import { test } from 'node:test';

const require = createRequire(import.meta.url);
const { request: copied, Agent } = require('node:https');
const cfnResponse = require('cfn-response');
const kit = createRequire(new URL('../../../package.json', import.meta.url));
const { checkHandler, LocalResource, succeeded } = kit('cdk-custom-resource-kit/local');
const { defineHandler } = kit('cdk-custom-resource-kit/runtime');

const things = new Map();

/** Keeps one thing for each resource, and returns its ID. */
function store({ RequestType, StackId, LogicalResourceId, PhysicalResourceId, ResourceProperties }) {
  const id = PhysicalResourceId ?? `${StackId.replace(/\/[^/]*$/, '')}/${LogicalResourceId}`;
  if (RequestType === 'Delete') things.delete(id);
  else things.set(id, { size: ResourceProperties.size });
  return id;
}

function buildBody(event) {
  const { StackId, RequestId, LogicalResourceId } = event;
  return JSON.stringify({ Status: 'SUCCESS', PhysicalResourceId: store(event), StackId, RequestId, LogicalResourceId });
}

const respondWith = (send) => (event) =>
  new Promise((resolve, reject) => {
    const sent = send(new URL(event.ResponseURL)).on('error', reject);
    sent.on('response', (response) => resolve(response.resume().statusCode)).end(buildBody(event));
  });

const method = 'PUT';
const split = ({ hostname, pathname, search }) => ({ hostname, path: pathname + search, method });

const HANDLERS = {
  defineHandler: defineHandler({
    apply: async ({ owner, properties }) => {
      things.set(owner, properties);
      return { physicalResourceId: owner };
    },
    delete: async ({ physicalResourceId }) => void things.delete(physicalResourceId),
  }),
  'onEvent and isComplete': {
    onEvent: async (event) => ({ PhysicalResourceId: store(event) }),
    isComplete: async () => ({ IsComplete: true }),
  },
  'cfn-response': (event, context) => cfnResponse.send(event, context, cfnResponse.SUCCESS, {}, store(event)),
  'an imported https.request': respondWith((url) => request(url, { method })),
  'a copy of https.request': respondWith((url) => copied(split(url))),
  'a copy with its own agent': respondWith((url) => copied({ ...split(url), agent: new Agent() })),
  fetch: async (event) => fetch(event.ResponseURL, { method, body: buildBody(event) }),
};

for (const [name, handler] of Object.entries(HANDLERS)) {
  void test(`${name} runs in LocalResource, and passes the check`, { timeout: 60_000 }, async () => {
    const resource = new LocalResource(handler);
    const { physicalResourceId } = succeeded(await resource.create({ size: 1 }));
    succeeded(await resource.update({ size: 2 }));
    assert.equal(Number(things.get(physicalResourceId).size), 2);
    succeeded(await resource.delete());

    const observe = (id) => things.get(id);
    const { passed } = await checkHandler(handler, { examples: [{ size: 1 }, { size: 2 }], observe, onReport() {} });

    assert.ok(passed.includes('update'));
    assert.equal(passed.includes('await'), name === 'defineHandler' && !('bun' in process.versions));
  });
}

void test('a copy of https.request that is given the URL fails with the fix', async () => {
  const { reason } = await new LocalResource(respondWith((url) => copied(url, { method }))).create();

  assert.match(reason, /Call https\.request\(…\) instead of keeping a copy of that function/);
});
