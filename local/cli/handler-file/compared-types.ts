/**
 * Finds the resource types that a handler's source compares the request's `ResourceType` with. For any other type, such
 * a handler may do nothing, and so pass the check.
 *
 * These are patterns, not a parser. They follow one assignment of the type or of a literal, regardless of its scope.
 */
import { hasRoutineIdChanges } from '../../../src/wire/routine-ids';

export interface Source {
  readonly file: string;
  readonly text: string;
}

const QUOTED = String.raw`"[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\\\n]*(?:\\.[^'\\\n]*)*'`;

/** A regular expression may contain quotes. Unlike a division, it follows an operator or a bracket. */
const REGEX = String.raw`/(?<=(?:[(,=:[!&|?]|=>|return)\s*/)(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+/`;
const TEMPLATE = String.raw`\x60[^\x60\\]*(?:\\[^][^\x60\\]*)*\x60`;

/** One pattern matches both comments and strings, because each may contain the other's signs. */
const NODE_PROSE = new RegExp(String.raw`//.*|/\*[^]*?\*/|${REGEX}|${QUOTED}|${TEMPLATE}`, 'g');
const PYTHON_PROSE = new RegExp(`#.*|"""[^]*?"""|'''[^]*?'''|${QUOTED}`, 'g');
const KEPT_STRING = /^["'`](Custom::[\w@-]+|ResourceType)["'`]$/;

/** `event['ResourceType']` and `event.get('ResourceType')`. */
const LOOKUP = /\['ResourceType'\]|\.get\(\s*'ResourceType'[^()]*\)/g;

/** The request's field, also as this library's requests spell it. */
const FIELD = '(?:[rR]esourceType|resource_type)';

const NAME = String.raw`(?<![\w$])[\w$]+`;
const LITERAL = String.raw`'Custom::[\w@-]+'`;
const OPERATOR = String.raw`\s*[=!]==?\s*`;

/** The members of a list, tuple, set or map, which may follow `new Set(` or `frozenset(`. */
const COLLECTION = String.raw`(?:new Set\(|\w*set\()?[[({][^[\](){}]*[\])}]`;

/** A literal, a constant such as `Types.NOTE`, or a collection of them. */
const VALUE = String.raw`(?:${LITERAL}|${COLLECTION}|(?<![\w$.])[\w$.]+)`;

/** Precedes the value in `type = `, `const type: string = ` and `{ type: `. */
const ASSIGNMENT = String.raw`(${NAME})\s*(?:(?::[\w$ .|<>[\]]+)?=|:)\s*`;

/** @param sources a handler's file, and those that it imports */
export function listComparedTypes(sources: readonly Source[]): readonly string[] {
  const code = sources.map(stripProse).join('\n').replace(LOOKUP, '.ResourceType');
  if (!code.includes("'Custom::")) return [];

  const constants = listMatches(code, `${ASSIGNMENT}(?=(${LITERAL}|${COLLECTION}))`);
  const types = listComparedValues(code).flatMap((value) => {
    const names = listMatches(value.replace(new RegExp(LITERAL, 'g'), ''), `(${NAME})(?![\\w$.])`).flat();
    const assigned = constants.flatMap(([name = '', constant = '']) => (names.includes(name) ? [constant] : []));
    return listMatches([value, ...assigned].join(), `(${LITERAL})`).flat();
  });

  // A bundle of this library's runtime has that function's comparisons, which are not the author's.
  return [...new Set(types)].map((literal) => literal.slice(1, -1)).filter((type) => !hasRoutineIdChanges(type));
}

/** Removes the comments, and empties each string that is neither a type nor the field's name. */
function stripProse({ file, text }: Source): string {
  return text.replace(file.endsWith('.py') ? PYTHON_PROSE : NODE_PROSE, (prose) => {
    const [, kept = ''] = KEPT_STRING.exec(prose) ?? [];
    return /^[#/]/.test(prose) ? ' ' : `'${kept}'`;
  });
}

function listComparedValues(code: string): readonly string[] {
  const aliases = [
    ...listMatches(code, String.raw`${ASSIGNMENT}[\w$.?]*\b${FIELD}\b(?!${OPERATOR})`),
    ...listMatches(code, String.raw`\b${FIELD}\s*:\s*(${NAME})[^{}]*\}\s*[=:),]`),
  ].flat();
  const names = [FIELD, ...aliases.map((alias) => alias.replaceAll('$', '\\$'))];
  const type = String.raw`(?<![\w$.?])(?:[\w$.?]*\.)?(?:${names.join('|')})(?![\w$.])`;

  // The cases of a later statement are included, but those are hardly ever resource types.
  const [[cases = ''] = []] = listMatches(code, String.raw`\b(?:switch|match)[\s(]+${type}[\s)]*[{:]([^]*)`);

  return [
    ...listMatches(code, String.raw`${type}(?:${OPERATOR}|\s+(?:not\s+)?in\s*)(${VALUE})`),
    ...listMatches(code, `(${VALUE})${OPERATOR}${type}`),
    ...listMatches(code, String.raw`(${VALUE})\)?\s*\.(?:includes|indexOf|has)\(\s*${type}`),
    ...listMatches(cases, String.raw`\bcase\s*(${VALUE}(?:\s*\|\s*${VALUE})*)`),
  ].flat();
}

/** @returns the groups of each match */
function listMatches(code: string, pattern: string): readonly (readonly string[])[] {
  return [...code.matchAll(new RegExp(pattern, 'g'))].map((match) => match.slice(1));
}
