// Synthesizes <owner>.out, in which that owner's provider crashes, and Nobody.out. Each has a stack for either order.
const assert = require('node:assert');
const { App, Stack } = require('aws-cdk-lib');

const owners = { App: require('./index.cjs'), Library: require('library') };
assert.notEqual(owners.App.copy, owners.Library.copy);

for (const crashing of ['Nobody', 'App', 'Library']) {
  const app = new App({ outdir: `${crashing}.out`, context: { '@aws-cdk/core:validateAgainstDefaultRules': false } });
  for (const order of [
    ['App', 'Library'],
    ['Library', 'App'],
  ]) {
    const stack = new Stack(app, `${order[0]}First`);
    for (const owner of order) {
      const functionId = owner === 'Library' ? 'Library' : undefined;
      owners[owner].addResources(stack, owner, { functionId, crashes: owner === crashing });
    }
  }
  app.synth();
}
