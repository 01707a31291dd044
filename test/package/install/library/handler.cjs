const { defineHandler } = require('cdk-custom-resource-kit/runtime');

exports.handler = defineHandler({
  create: () => {},
  update: ({ properties }) => {
    // The runtime would intercept process.exit, and respond itself.
    if (properties.crashes) process.kill(process.pid, 'SIGKILL');
  },
  delete: () => {},
});
