/**
 * Finds the custom resources that must exist before a value is known, or before another resource can be made.
 */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { referredTo } from './referred-to';

const CUSTOM_RESOURCE = /^(?:Custom::|AWS::CloudFormation::CustomResource$)/;

/** Remembers what it found. Use a new one whenever the app has changed. */
export class CustomResourcesBefore {
  private readonly found = new Map<CfnResource, ReadonlySet<CfnResource>>();

  /**
   * The custom resources that a value waits for, directly or through other resources.
   *
   * @param scope where the value is used
   */
  public beforeValue(value: unknown, scope: IConstruct): ReadonlySet<CfnResource> {
    return union(referredTo(value, scope).map((resource) => this.withItself(resource)));
  }

  /** The custom resources that a resource waits for. */
  public beforeResource(resource: CfnResource): ReadonlySet<CfnResource> {
    const known = this.found.get(resource);
    if (known !== undefined) return known;
    // Set first, so that a cycle ends here.
    this.found.set(resource, new Set());
    const found = union(neededBy(resource).map((one) => this.withItself(one)));
    this.found.set(resource, found);
    return found;
  }

  private withItself(resource: CfnResource): ReadonlySet<CfnResource> {
    const before = this.beforeResource(resource);
    return CUSTOM_RESOURCE.test(resource.cfnResourceType) ? new Set([...before, resource]) : before;
  }
}

/** Whether a value can only be known after a resource is made. @param scope where the value is used */
export function waitsFor(awaited: CfnResource, value: unknown, scope: IConstruct): boolean {
  const needed = new Set(referredTo(value, scope));
  // The loop also visits what it adds.
  for (const resource of needed) for (const one of neededBy(resource)) needed.add(one);
  return needed.has(awaited);
}

function neededBy(resource: CfnResource): CfnResource[] {
  return [...referredTo(resource._toCloudFormation(), resource), ...declaredBefore(resource)];
}

/**
 * Dependencies that the app has declared, by `addDependency` of the resource or of the node of a construct
 * around it.
 */
function declaredBefore(resource: CfnResource): CfnResource[] {
  const ofConstructs = resource.node.scopes
    .flatMap((construct) => construct.node.dependencies)
    .flatMap((construct) => construct.node.findAll());
  return [...resource.obtainDependencies(), ...ofConstructs].filter((dependency) =>
    CfnResource.isCfnResource(dependency),
  );
}

function union(sets: readonly ReadonlySet<CfnResource>[]): ReadonlySet<CfnResource> {
  return new Set(sets.flatMap((set) => [...set]));
}
