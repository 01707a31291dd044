/** The first version of Node.js with `process.getBuiltinModule`, which the runtime needs to send a response. */
const MIN_VERSION = { major: 20, minor: 16 };

/** @throws if Node.js is too old, because the handler could not respond, and CloudFormation would wait for an hour */
export function checkNodeVersion(version: string = process.version): void {
  const [major = 0, minor = 0] = version.slice(1).split('.').map(Number);
  if (major > MIN_VERSION.major || (major === MIN_VERSION.major && minor >= MIN_VERSION.minor)) return;
  throw new Error(
    `The runtime of cdk-custom-resource-kit requires Node.js ${MIN_VERSION.major}.${MIN_VERSION.minor} or later, ` +
      `but got ${version}. In Lambda, choose nodejs24.x or later.`,
  );
}
