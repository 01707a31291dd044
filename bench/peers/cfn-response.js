// An adapter for cfn-response 1 and its promise variants. `context.done` ends the invocation, as it did on the runtimes
// that they were written for.
const variants = {
  'cfn-response': ({ send }, event, context, ...args) =>
    new Promise((done) => void send(event, { ...context, done }, ...args)),
  'cfn-response-async': async ({ send }, event, context, ...args) => send(event, context, ...args),
  'cfn-response-promise': ({ send }, event, context, ...args) =>
    send(event, { ...context, done: () => undefined }, ...args),
};

module.exports = (load, name) => {
  const library = require(name);
  const { work } = load();
  const send = (...args) => variants[name](library, ...args);
  return async (event, context) => {
    try {
      const { physicalResourceId, outputs, noEcho } =
        (await work({ requestType: event.RequestType, physicalResourceId: event.PhysicalResourceId })) ?? {};
      // Only cfn-response-promise supports NoEcho. The sixth argument of cfn-response-async is a retry count.
      await send(
        event,
        context,
        library.SUCCESS,
        outputs,
        physicalResourceId,
        ...(name === 'cfn-response-promise' ? [noEcho] : []),
      );
    } catch (error) {
      console.error(error);
      await send(event, context, library.FAILED, {});
    }
  };
};
