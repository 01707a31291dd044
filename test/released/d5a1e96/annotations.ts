/** Code that names the types of this version. It is only compiled. */
import type { Policy } from 'aws-cdk-lib/aws-iam';
import type { databaseUser } from './contract';
import type { IResourceProvider } from 'cdk-custom-resource-kit';
import type { AnyContract } from 'cdk-custom-resource-kit/contract';
import type { CreateRequest, Handlers, MethodsFor, ResourceRequest } from 'cdk-custom-resource-kit/runtime';

export function attach(provider: IResourceProvider, policy: Policy): void {
  provider.attachInlinePolicy(policy);
}

export function isOwnAndOlder(request: ResourceRequest, mark: unknown, createdAt: number): boolean {
  return request.owns(mark) && createdAt < request.sentAt.getTime();
}

export function describeRequest({ owner, issues }: Pick<ResourceRequest, 'owner' | 'issues'>): string {
  return [owner, ...issues.map((issue) => issue.message)].join('\n');
}

export function createWith(handlers: Handlers, request: CreateRequest): unknown {
  request.setPhysicalResourceId(String(request.rawProperties.name));
  return handlers.create(request);
}

export const remove: MethodsFor<typeof databaseUser>['delete'] = (request) => (
  isOwnAndOlder(request, request.owner, 0));

export function withoutSecrets({ resourceType, properties, outputs, replaceOn }: AnyContract): AnyContract {
  return { resourceType, properties, outputs, replaceOn, secretOutputs: [] };
}
