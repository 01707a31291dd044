/** Before every test file: silences the notices of dependencies, so that a passing run prints only its results. */
process.env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED = 'true';

// aws-cdk-lib announces each bundle on stderr, and has no option against it.
const { stderr } = process;
if (!('isQuiet' in stderr)) {
  const write = stderr.write.bind(stderr);
  const writeUnlessNotice = (chunk: unknown, ...rest: unknown[]): boolean =>
    String(chunk).startsWith('Bundling asset ') || Reflect.apply(write, undefined, [chunk, ...rest]);
  Object.assign(stderr, { isQuiet: true, write: writeUnlessNotice });
}

export {};
