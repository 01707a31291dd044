import { checkNodeVersion } from '../../../lambda/shared/node-version';

test.each(['v16.20.2', 'v18.20.8', 'v20.15.1'])('Node.js %s is rejected, with the versions that work', (version) => {
  expect(() => checkNodeVersion(version)).toThrow(
    new Error(
      `The runtime of cdk-custom-resource-kit requires Node.js 20.16 or later, but got ${version}. In Lambda, choose nodejs24.x or later.`,
    ),
  );
});

test.each(['v20.16.0', 'v20.19.0', 'v22.3.0', 'v24.0.0-pre'])('Node.js %s is accepted', (version) => {
  expect(() => checkNodeVersion(version)).not.toThrow();
});
