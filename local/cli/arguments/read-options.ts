/** Splits the arguments into options and positionals, and checks them against the command's definition. */
import { parseArgs } from 'node:util';
import { CommandName, COMMANDS, OptionDefinition, OptionName, OPTIONS } from './options';
import { UsageError } from '../usage-error';

export interface ReadOptions {
  readonly positionals: readonly string[];
  has(name: OptionName): boolean;
  /** Returns the value of an option that is not repeatable. */
  value(name: OptionName): string | undefined;
  values(name: OptionName): readonly string[];
}

/** One option as it was written. */
type OptionToken = Extract<NonNullable<ReturnType<typeof parseArgs>['tokens']>[number], { kind: 'option' }>;

const TYPES = {
  ...Object.fromEntries(
    Object.entries(OPTIONS).map(([name, definition]) => [
      name,
      { type: 'value' in definition ? 'string' : 'boolean' } as const,
    ]),
  ),
  help: { type: 'boolean', short: 'h' } as const,
};

/** @param args the arguments after the command's name */
export function readOptions(command: CommandName, args: readonly string[]): ReadOptions {
  // Strict mode is off, because its errors do not list the allowed options.
  const { tokens } = parseArgs({ args: [...args], options: TYPES, strict: false, tokens: true });

  const values = new Map<OptionName, readonly string[]>();
  const positionals: string[] = [];
  let list: OptionName | undefined;
  for (const token of tokens) {
    if (token.kind === 'positional') {
      if (list === undefined) positionals.push(token.value);
      else values.set(list, [...(values.get(list) ?? []), token.value]);
      continue;
    }

    list = undefined;
    if (token.kind !== 'option') continue;

    const name = checkName(command, token);
    const { list: isList, repeatable }: OptionDefinition = OPTIONS[name];
    const before = values.get(name) ?? [];
    const isTwice = before.length > 0 && !repeatable && !isList;
    if (isTwice) throw new UsageError(`--${name} appears twice. Pass it only once.`, command);

    values.set(name, [...before, checkValue(command, name, token)]);
    if (isList) list = name;
  }

  // A request for help does not need the required arguments.
  if (!values.has('help')) checkPositionals(command, positionals);

  return {
    positionals,
    has: (name) => values.has(name),
    value: (name) => values.get(name)?.[0],
    values: (name) => values.get(name) ?? [],
  };
}

function checkName(command: CommandName, { name, rawName }: OptionToken): OptionName {
  const { options } = COMMANDS[command];
  const found = options.find((option) => option === name);
  if (found !== undefined) return found;
  const known = options.map((option) => `--${option}`).join(', ');
  throw new UsageError(`Unknown option "${rawName}". The options of ${command} are: ${known}.`, command);
}

function checkValue(command: CommandName, name: OptionName, { value, inlineValue }: OptionToken): string {
  const { value: wanted }: OptionDefinition = OPTIONS[name];
  const got = value === undefined ? '' : ` Got ${JSON.stringify(value)}.`;

  if (wanted === undefined) {
    if (value !== undefined) throw new UsageError(`--${name} does not take a value.${got}`, command);
    return '';
  }

  // In "--region --json", the region is missing. A value that starts with "--" can be passed after "=".
  if (value === undefined || value === '' || (inlineValue !== true && value.startsWith('--'))) {
    throw new UsageError(`--${name} requires a value, as in "--${name} ${wanted}".${got}`, command);
  }
  return value;
}

function checkPositionals(command: CommandName, given: readonly string[]): void {
  const { usage } = COMMANDS[command];
  const min = usage.split('<').length - 1;
  const max = usage.split(/[<[]/).length - 1;

  const excess = given
    .slice(max)
    .map((word) => JSON.stringify(word))
    .join(', ');
  if (excess !== '') throw new UsageError(`Too many arguments: ${excess}. Usage: ${usage}`, command);
  if (given.length < min) throw new UsageError(`An argument is missing. Usage: ${usage}`, command);
}
