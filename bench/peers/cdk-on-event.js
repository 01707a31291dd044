// An adapter for both frameworks of aws-cdk-lib, which call a handler in the same way.
module.exports = (load) => {
  const { work } = load();
  return async (event) => {
    const { physicalResourceId, outputs, noEcho } =
      (await work({ requestType: event.RequestType, physicalResourceId: event.PhysicalResourceId })) ?? {};
    return { PhysicalResourceId: physicalResourceId, Data: outputs, NoEcho: noEcho };
  };
};
