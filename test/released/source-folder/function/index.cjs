exports.handler = async ({ ResourceProperties: { name } }) => ({ Data: { greeting: `hello ${name}` } });
