import { refuseOldNode } from '../../../../lambda/shared/refuse-old-node';

test.each(['v16.20.2', 'v18.20.8', 'v20.15.1'])('Node.js %s is refused, with the versions that will do', (version) => {
  expect(() => refuseOldNode(version)).toThrow(
    new Error(
      `cdk-custom-resource-kit needs Node.js 20.19 or later, got ${version}; in Lambda, choose the runtime nodejs22.x or nodejs24.x`,
    ),
  );
});

test.each(['v20.16.0', 'v20.19.0', 'v22.3.0', 'v24.0.0-pre'])('Node.js %s is not refused', (version) => {
  expect(() => refuseOldNode(version)).not.toThrow();
});
