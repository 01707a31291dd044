/** Finds the custom resources that must exist before a value is known, or before another resource can be created. */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { listDependencies } from './direct-dependencies';
import { findReferencedResources } from '../template-graph';

const CUSTOM_RESOURCE = /^(?:Custom::|AWS::CloudFormation::CustomResource$)/;

export function isCustomResource({ cfnResourceType }: CfnResource): boolean {
  return CUSTOM_RESOURCE.test(cfnResourceType);
}

/** Caches its results, so use a new instance whenever the app has changed. */
export class CustomResourceDependencies {
  private readonly found = new Map<CfnResource, ReadonlySet<CfnResource>>();

  /**
   * Finds the custom resources that a value depends on, directly or through other resources.
   *
   * @param scope where the value is used
   */
  public findForValue(value: unknown, scope: IConstruct): ReadonlySet<CfnResource> {
    return union(findReferencedResources(value, scope).map((resource) => this.findIncludingSelf(resource)));
  }

  /** Finds the custom resources that a resource depends on, directly or through other resources. */
  public findForResource(resource: CfnResource): ReadonlySet<CfnResource> {
    const known = this.found.get(resource);
    if (known !== undefined) return known;
    // Add an entry before recursing, so that a cycle terminates.
    this.found.set(resource, new Set());
    const found = union(listDependencies(resource).map((dependency) => this.findIncludingSelf(dependency)));
    this.found.set(resource, found);
    return found;
  }

  /** Lists the resources that the searches so far have rendered. */
  public listRendered(): CfnResource[] {
    return [...this.found.keys()];
  }

  private findIncludingSelf(resource: CfnResource): ReadonlySet<CfnResource> {
    const before = this.findForResource(resource);
    return isCustomResource(resource) ? new Set([...before, resource]) : before;
  }
}

function union(sets: readonly ReadonlySet<CfnResource>[]): ReadonlySet<CfnResource> {
  return new Set(sets.flatMap((set) => [...set]));
}
