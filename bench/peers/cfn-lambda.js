// An adapter for cfn-lambda 5, using the async API in its README. `context.done` ends the invocation, as it did on the
// runtimes that the library was written for.
const cfnLambda = require('cfn-lambda');

module.exports = (load) => {
  const { work } = load();
  const result = async (request) => {
    const { physicalResourceId, outputs } = (await work(request)) ?? {};
    return { PhysicalResourceId: physicalResourceId, FnGetAttrsDataObj: outputs };
  };
  const handle = cfnLambda({
    AsyncCreate: () => result({ requestType: 'Create' }),
    AsyncUpdate: (physicalResourceId) => result({ requestType: 'Update', physicalResourceId }),
    AsyncDelete: (physicalResourceId) => result({ requestType: 'Delete', physicalResourceId }),
  });
  return (event, context) => new Promise((done) => handle(event, { ...context, done }));
};
