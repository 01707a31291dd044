/**
 * Deploys a stack for the check. The resource to check is a stand-in, which yields its evaluated properties without a
 * request to its provider. Of the other custom resources, only those that it depends on run.
 */
import { NeededResources } from './needed-resources';
import { parseOutputNames } from '../../../src/wire/declarations';
import { AssemblyStack, readTemplate } from '../../cloudformation/assembly/cloud-assembly';
import { InterceptedType } from '../../cloudformation/resources/registry';
import { ResourceProvider, ResourceRequest } from '../../cloudformation/resources/resource-provider';
import { Dependencies } from '../../cloudformation/template/dependency-graph';
import { toRecord } from '../../shared/json';

export interface FoundResource extends Pick<InterceptedType, 'send' | 'topics'> {
  readonly request: ResourceRequest;
}

export class StandInStack {
  /** The resource to check, once the deployment has reached it. */
  public found: FoundResource | undefined;
  /** The logical IDs of all custom resources so far, including those of nested stacks. */
  public readonly seen: string[] = [];
  private readonly running = new Set<string>();

  /** @param stackName the root stack. The names of its nested stacks start with it */
  constructor(
    private readonly stackName: string,
    private readonly logicalId: string,
    private readonly needed: NeededResources,
  ) {}

  intercept({ real, standIn, send, topics }: InterceptedType): ResourceProvider {
    const choose = ({ stack, logicalId }: Pick<ResourceRequest, 'stack' | 'logicalId'>): ResourceProvider =>
      this.running.has(`${stack.stackId}|${logicalId}`) ? real : standIn;

    return {
      updatesBackFromReplacement: false,
      create: async (declared) => {
        const request = dropDeclarations(declared);
        this.note({ request, send, topics });
        if (choose(request) === standIn) return standIn.create(request);
        return this.needed.create(real, request, this.hasSameHandler(request));
      },
      update: async (request) => choose(request).update(request),
      delete: async (request) =>
        choose(request) === standIn ? standIn.delete(request) : this.needed.delete(real, dropDeclarations(request)),
      missingAttribute: (resource, name, stack) =>
        choose({ stack, logicalId: resource.logicalId }).missingAttribute(resource, name, stack),
    };
  }

  private hasSameHandler({ stack, logicalId }: ResourceRequest): boolean {
    const [own, checked] = [logicalId, this.logicalId].map((id) => {
      const resource = stack.plan?.resources.get(id);
      return JSON.stringify([resource?.type, toRecord(resource?.properties).ServiceToken]);
    });
    return own === checked;
  }

  private note(resource: FoundResource): void {
    const { stack, logicalId } = resource.request;
    if (!`${stack.stackName}-`.startsWith(`${this.stackName}-`)) return;
    this.seen.push(logicalId);
    if (logicalId === this.logicalId) this.found ??= resource;
    const needed = listNeeded(stack.plan?.dependencies ?? new Map(), this.logicalId);
    if (needed.has(logicalId)) this.running.add(`${stack.stackId}|${logicalId}`);
  }
}

/** With `adopt` or `movedFrom`, a handler would put the check's mark on an existing thing, and delete no new one. */
function dropDeclarations<T extends ResourceRequest>(request: T): T {
  const { outputs, declared, id } = parseOutputNames(request.properties.OutputNames);
  if (declared.length === 0 && id === undefined) return request;
  return { ...request, properties: { ...request.properties, OutputNames: outputs.join(',') } };
}

function listNeeded(dependencies: Dependencies, logicalId: string): ReadonlySet<string> {
  const needed = new Set(dependencies.get(logicalId));
  // A set's iterator also visits the members that are added meanwhile.
  for (const id of needed) for (const further of dependencies.get(id) ?? []) needed.add(further);
  return needed;
}

/**
 * Lists a stack after those that it may import from, directly or not.
 *
 * @param all the app's stacks, each after its dependencies
 */
export function listWithExporters(stack: AssemblyStack, all: readonly AssemblyStack[]): readonly AssemblyStack[] {
  const position = all.findIndex(({ uniqueName }) => uniqueName === stack.uniqueName);
  const needed = [stack];

  for (const earlier of all.slice(0, position).reverse()) {
    // Of the stages that use one name, the nearest is the stack's own.
    if (needed.some(({ stackName }) => stackName === earlier.stackName)) continue;

    const templates = JSON.stringify(needed.map(readTemplate));
    const outputs = Object.values(toRecord(toRecord(readTemplate(earlier)).Outputs));
    const names = outputs.flatMap((output) => toRecord(toRecord(output).Export).Name ?? []);

    // A name that is not a literal is known only after the deployment.
    const mentions = names.map((name) => (typeof name === 'string' ? JSON.stringify(name) : '"Fn::ImportValue"'));
    const reference = `"StackName":${JSON.stringify(earlier.stackName)}`;
    if ([...mentions, reference].some((mention) => templates.includes(mention))) needed.unshift(earlier);
  }

  return needed;
}
