/** Under node10, tsc names an inferred type by its file. A library that was built with 0.10.0 can contain these paths. */
export type { ContractApplyHandlers } from 'cdk-custom-resource-kit/lib-node/lambda/runtime/apply-handlers';
export type { ContractRequest } from 'cdk-custom-resource-kit/lib-node/lambda/runtime/compat/old-names';
export type { KeepsId } from 'cdk-custom-resource-kit/lib-node/lambda/runtime/handlers';
export type { AddedMembers } from 'cdk-custom-resource-kit/lib-node/lambda/runtime/types';
export type { Received } from 'cdk-custom-resource-kit/lib-node/src/contract/compat/omittable';
