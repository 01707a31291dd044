/** Distributes `--parameters` among the stacks of a command, and checks them before the first stack is touched. */
import { AssemblyStack, readTemplate } from '../../cloudformation/assembly/cloud-assembly';
import { StackState } from '../../cloudformation/stack/stack-state';
import { resolveParameters } from '../../cloudformation/template/parameters';
import { parseTemplate } from '../../cloudformation/template/template';
import { getErrorMessage } from '../../shared/json';
import { UsageError } from '../usage-error';

type Parameters = Readonly<Record<string, string>>;

/**
 * A plain `NAME` goes to every stack that declares it. `STACK:NAME` goes to one stack, and takes precedence.
 *
 * https://docs.aws.amazon.com/cdk/v2/guide/ref-cli-cmd-deploy.html
 *
 * @param deployed the stacks of the state file, which keep the values of earlier deployments
 * @returns the stacks in the same order, each with its parameters
 * @throws if no stack takes a parameter, or if a stack's template or parameters are invalid
 */
export function distributeParameters(
  given: Parameters,
  stacks: readonly AssemblyStack[],
  deployed: readonly StackState[] = [],
): readonly { readonly uniqueName: string; readonly parameters: Parameters }[] {
  const unused = new Set(Object.keys(given));
  const shares = stacks.map((stack) => {
    const { parameters: declared } = parseTemplate(readTemplate(stack));
    const prefixes = ['', ...[stack.stackName, ...stack.aliases].map((name) => `${name}:`)];

    const own = new Map<string, string>();
    for (const [name, key] of prefixes.flatMap((prefix) =>
      [...declared.keys()].map((parameter) => [parameter, prefix + parameter] as const),
    )) {
      const value = Object.hasOwn(given, key) ? given[key] : undefined;
      if (value !== undefined) own.set(name, value);
      unused.delete(key);
    }
    return { ...stack, declared, own: Object.fromEntries(own) };
  });

  if (unused.size > 0) {
    const known = shares.flatMap(({ uniqueName, declared }) =>
      [...declared.keys()].map((name) => `${uniqueName}:${name}`),
    );
    const fix = `The selected stacks have [${known.join(', ')}].`;
    throw new UsageError(`Parameters: [${[...unused].join(', ')}] do not exist in the template. ${fix}`);
  }

  for (const { stackName, uniqueName, declared, own } of shares) {
    const stack = deployed.find((candidate) => candidate.stackName === stackName);
    const earlier = Object.entries((stack?.update?.plan ?? stack?.plan)?.givenParameters ?? {});
    try {
      resolveParameters(declared, { ...Object.fromEntries(earlier.filter(([name]) => declared.has(name))), ...own });
    } catch (cause) {
      const fix = `Pass --parameters ${uniqueName}:NAME=VALUE.`;
      throw new UsageError(`${uniqueName}: ${getErrorMessage(cause)}. ${fix}`, undefined, { cause });
    }
  }

  return shares.map(({ uniqueName, own }) => ({ uniqueName, parameters: own }));
}
