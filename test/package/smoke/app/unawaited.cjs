/** A handler with a bug for the check to find: it returns before its response is sent, and Lambda then freezes it. */
const response = require('cfn-response');

exports.handler = async (event, context) => {
  setTimeout(() => response.send(event, context, response.SUCCESS), 1000);
};
