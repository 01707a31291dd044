/** From the words of the command line to options and positionals, checked against what the command takes. */
import { parseArgs } from 'node:util';
import { CommandName, COMMANDS, OptionDefinition, OptionName, OPTIONS } from './options';
import { UsageError } from '../usage-error';

export interface ReadOptions {
  readonly positionals: readonly string[];
  has(name: OptionName): boolean;
  /** The value of an option that may stand once. */
  text(name: OptionName): string | undefined;
  texts(name: OptionName): readonly string[];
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

/** @param words what follows the command's name */
export function readOptions(command: CommandName, words: readonly string[]): ReadOptions {
  // Not strict: its errors do not say what is allowed.
  const { tokens } = parseArgs({ args: [...words], options: TYPES, strict: false, tokens: true });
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
    const name = checkedName(command, token);
    const { list: isList, repeatable }: OptionDefinition = OPTIONS[name];
    const before = values.get(name) ?? [];
    const isTwice = before.length > 0 && !repeatable && !isList;
    if (isTwice) throw new UsageError(`--${name}: given twice, give it once`, command);
    values.set(name, [...before, checkedValue(command, name, token)]);
    if (isList) list = name;
  }
  // Who asks for help need not know yet what else there must be.
  if (!values.has('help')) checkPositionals(command, positionals);
  return {
    positionals,
    has: (name) => values.has(name),
    text: (name) => values.get(name)?.[0],
    texts: (name) => values.get(name) ?? [],
  };
}

function checkedName(command: CommandName, { name, rawName }: OptionToken): OptionName {
  const { options } = COMMANDS[command];
  const found = options.find((option) => option === name);
  if (found !== undefined) return found;
  const known = options.map((option) => `--${option}`).join(', ');
  throw new UsageError(`unknown option "${rawName}"; ${command} takes ${known}`, command);
}

function checkedValue(command: CommandName, name: OptionName, { value, inlineValue }: OptionToken): string {
  const { value: wanted }: OptionDefinition = OPTIONS[name];
  const got = value === undefined ? 'nothing' : JSON.stringify(value);
  if (wanted === undefined) {
    if (value !== undefined) throw new UsageError(`--${name}: takes no value, got ${got}`, command);
    return '';
  }
  // "--region --json" forgot the region; a value that starts like an option can follow "=".
  if (value === undefined || value === '' || (inlineValue !== true && value.startsWith('--'))) {
    throw new UsageError(`--${name}: expected a value, got ${got}; write --${name} ${wanted}`, command);
  }
  return value;
}

function checkPositionals(command: CommandName, given: readonly string[]): void {
  const { usage } = COMMANDS[command];
  const least = usage.split('<').length - 1;
  const most = usage.split(/[<[]/).length - 1;
  const excess = given
    .slice(most)
    .map((word) => JSON.stringify(word))
    .join(', ');
  if (excess !== '') throw new UsageError(`expected ${usage}, got one too many: ${excess}`, command);
  const got = given.length === 0 ? 'no arguments' : given.join(' ');
  if (given.length < least) throw new UsageError(`expected ${usage}, got ${got}`, command);
}
