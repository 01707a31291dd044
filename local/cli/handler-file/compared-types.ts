/**
 * Finds the resource types that a handler may compare the request's `ResourceType` with. For any other type, such a
 * handler may do nothing, and so pass the check.
 *
 * Handlers compare in too many ways to follow: through variables, enums, parameters and tables. So if the code reads
 * the field for more than a log, each of its types counts. A needless question costs the user only an option.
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

/** A call such as `console.log(…)`, `logger.info(…)` or `print(…)`, with one level of inner parentheses. */
const LOG_CALL = /\b(?:console|log|logger|logging|print)(?:\.\w+)?\((?:[^()]|\([^()]*\))*\)/gi;

/** A member of a sample request. */
const SAMPLE = /\bResourceType'?\s*:\s*'Custom::[^']*'/g;

/** The request's field, also as this library's requests spell it. */
const FIELD = /\b[rR]esourceType\b|\.resource_type\b/;

/** @param sources a handler's file, and those that it imports */
export function listComparedTypes(sources: readonly Source[]): readonly string[] {
  const code = sources.map(stripProse).join('\n').replace(LOG_CALL, '').replace(SAMPLE, '');
  if (!FIELD.test(code)) return [];

  const types = new Set(code.match(/Custom::[\w@-]+/g));
  // A bundle of this library's runtime has that function's comparisons, which are not the author's.
  return [...types].filter((type) => !hasRoutineIdChanges(type));
}

/** Removes the comments, and empties each string that is neither a type nor the field's name. */
function stripProse({ file, text }: Source): string {
  return text.replace(file.endsWith('.py') ? PYTHON_PROSE : NODE_PROSE, (prose) => {
    const [, kept = ''] = KEPT_STRING.exec(prose) ?? [];
    return /^[#/]/.test(prose) ? ' ' : `'${kept}'`;
  });
}
