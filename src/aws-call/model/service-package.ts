/** The client package of a service, and the checks of a call against it. */
import { suggest } from './near-names';
import { convertValue, type Conversion } from './parameters';
import { findShape, readOperation, readShape, type Shape } from './schema';
import { type SentCreate, type SentRead, UNKNOWN_ACTION, UNKNOWN_WAITER } from '../../wire/aws-call';

export class ServicePackage {
  private readonly exported: ReadonlyMap<string, unknown>;

  /** @param name as in `@aws-sdk/client-<name>` */
  constructor(
    public readonly name: string,
    exported: object,
  ) {
    this.exported = new Map(Object.entries(exported));
  }

  public findClient(): CallableFunction | undefined {
    return this.find([...this.exported.keys()].find((name) => /^[^_].*Client$/.test(name)) ?? '');
  }

  public findCommand(action: string): CallableFunction | undefined {
    return this.find(`${action}Command`);
  }

  public findPaginator(action: string): CallableFunction | undefined {
    return this.find(`paginate${action}`);
  }

  /** @param name without `waitUntil` */
  public findWaiter(name: string): CallableFunction | undefined {
    return this.find(`waitUntil${name}`);
  }

  /**
   * Returns a sentence for each name, value or response path of a call that does not fit the service's model.
   * Each begins with the name of the call's prop.
   */
  public check(call: SentCreate & SentRead, isUnresolved: Conversion['isUnresolved']): string[] {
    const { action, parameters, waiter } = call;
    const command = this.findCommand(action);
    if (command === undefined) {
      const suggestion = this.suggest(action, /^(\w+)Command$/);
      return [`action "${action}" ${UNKNOWN_ACTION} ${this.name}.${suggestion}`];
    }
    if (waiter !== undefined && this.findWaiter(waiter) === undefined) {
      const suggestion = this.suggest(waiter, /^waitUntil(\w+)$/);
      return [`waiter "${waiter}" ${UNKNOWN_WAITER} ${this.name}.${suggestion}`];
    }

    const { input, output } = readOperation(command);
    const problems: string[] = [];
    convertValue(input, parameters, 'parameters', { isUnresolved, report: (problem) => problems.push(problem) });

    const paths = [
      call.path,
      call.reasonPath,
      call.physicalResourceIdPath,
      ...(call.outputPaths ?? []),
      ...(call.expect ?? []).flatMap(({ path, reasonPath }) => [path, reasonPath]),
    ];
    for (const path of paths) {
      if (path === undefined || isUnresolved(path)) continue;
      const problem = checkPath(output, path.split('.'));
      if (problem !== undefined) problems.push(`action ${action} never returns "${path}": ${problem}`);
    }

    return problems;
  }

  /** Returns the shape of a field in the response of an action. */
  public findField(action: string, path: string): Shape {
    const command = this.findCommand(action);
    return findShape(command && readOperation(command).output, path.split('.'));
  }

  /** Without a schema, `check` covers only the names of the action and the waiter. */
  public lacksSchema(action: string): boolean {
    const command = this.findCommand(action);
    return command !== undefined && readOperation(command).input === undefined;
  }

  /** Ignores case, as `AwsCustomResource` does. */
  private find(name: string): CallableFunction | undefined {
    const exact = [...this.exported.keys()].find((candidate) => candidate.toLowerCase() === name.toLowerCase());
    const found = this.exported.get(name) ?? this.exported.get(exact ?? '');
    return typeof found === 'function' ? found : undefined;
  }

  private suggest(given: string, pattern: RegExp): string {
    return suggest(
      given,
      [...this.exported.keys()].flatMap((name) => pattern.exec(name)?.[1] ?? []),
    );
  }
}

/** The schema cannot rule out the keys of maps, or what is inside strings and binary data. */
function checkPath(schema: unknown, [name, ...rest]: readonly string[]): string | undefined {
  const shape = readShape(schema);
  if (name === undefined || name === '$metadata') return undefined;
  if (shape.type === 'list') {
    const isIndex = /^(?:\d+|\*)$/.test(name);
    return isIndex ? checkPath(shape.element, rest) : `"${name}" follows a list, where an index must be.`;
  }
  if (shape.type !== 'structure') return undefined;
  if (shape.members.has(name)) return checkPath(shape.members.get(name), rest);
  return `there is no field "${name}".${suggest(name, [...shape.members.keys()])}`;
}
