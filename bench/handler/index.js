// A placeholder handler for stacks that are synthesized but never deployed.
exports.handler = async () => ({ PhysicalResourceId: 'thing-1' });
