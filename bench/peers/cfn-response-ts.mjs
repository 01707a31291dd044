// An adapter for cfn-response-ts 0. It is an ES module, because the package's CommonJS build fails to load.
import { createLambdaHandler } from 'cfn-response-ts';

export default (load) => {
  const { work } = load();
  const method = async (event) => {
    const { physicalResourceId, outputs, noEcho } =
      (await work({ requestType: event.RequestType, physicalResourceId: event.PhysicalResourceId })) ?? {};
    return { Status: 'SUCCESS', PhysicalResourceId: physicalResourceId, Data: outputs, NoEcho: noEcho };
  };
  return createLambdaHandler(method, method, method);
};
