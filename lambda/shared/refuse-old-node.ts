/** The first Node.js with `process.getBuiltinModule`, without which the runtime cannot send an answer. */
const OLDEST = { major: 20, minor: 16 };

/**
 * @throws if Node.js is older, because a handler on it could not answer, and CloudFormation would wait for an
 * hour
 */
export function refuseOldNode(version: string = process.version): void {
  const [major = 0, minor = 0] = version.slice(1).split('.').map(Number);
  if (major > OLDEST.major || (major === OLDEST.major && minor >= OLDEST.minor)) return;
  const fix = 'in Lambda, choose the runtime nodejs22.x or nodejs24.x';
  throw new Error(`cdk-custom-resource-kit needs Node.js 20.19 or later, got ${version}; ${fix}`);
}
