/** The error for code that needs a package of the AWS SDK, or more of it than its stand-in has. */

function describeMissing(name) {
  return `Cannot find module '${name}'. Lambda provides it, but it is not installed locally. Run npm install --save-dev ${name}`;
}
exports.describeMissing = describeMissing;

function throwMissing(name) {
  const message = describeMissing(name);
  throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND', stack: `Error: ${message}` });
}
exports.throwMissing = throwMissing;

/**
 * Makes a stand-in throw that error when code uses what it lacks. Importing a name is no use, because the code may
 * never need it.
 */
exports.rejectOtherUses = (name, standIn, Client) => {
  const reject = () => throwMissing(name);
  // A class must be the target, because an arrow function cannot be constructed.
  const missing = new Proxy(class {}, { apply: reject, construct: reject, get: reject });
  const createTrap = (pattern) => {
    const isMissing = (object, key) => typeof key === 'string' && !(key in object) && pattern.test(key);
    return new Proxy({}, { get: (object, key) => (isMissing(object, key) ? missing : object[key]) });
  };
  // As a prototype, the trap survives esbuild's copy of the exports. TypeScript copies none that have `__esModule`.
  Object.setPrototypeOf(standIn, createTrap(/^([A-Z]|paginate|waitUntil)/));
  Object.defineProperties(standIn, { __esModule: { value: true }, default: { value: standIn } });
  Object.setPrototypeOf(Client.prototype, createTrap(/^(send$|(?!toJSON)[a-z]+[A-Z])/));
  // The getter is for code that searches the exports, as `AwsCall` and `AwsCustomResource` do.
  const bareClient = `${Client.name}Client`;
  if (!Object.hasOwn(standIn, bareClient))
    Object.defineProperty(standIn, bareClient, { enumerable: true, get: reject });
};
