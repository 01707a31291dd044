/**
 * Rewrites what CloudFormation accepts, but the parser does not. Each line keeps its number, and each repair takes
 * linear time.
 */
import { CST, Lexer } from 'yaml';

interface Token {
  /** `text` is the content of a plain or a block scalar. */
  readonly type: CST.TokenType | 'text' | null;
  readonly start: number;
  readonly end: number;
  /** The number of brackets that are open after this token. */
  readonly depth: number;
}

type TokenTypes = readonly Token['type'][];

/** The lexer adds these. They are not in the source. */
const MARKERS: TokenTypes = ['doc-mode', 'flow-error-end', 'scalar'];
const OPENERS: TokenTypes = ['flow-seq-start', 'flow-map-start'];
const CLOSERS: TokenTypes = ['flow-seq-end', 'flow-map-end'];
const QUOTED: TokenTypes = ['single-quoted-scalar', 'double-quoted-scalar'];
const BLANKS: TokenTypes = ['space', 'newline', 'comment'];

const CLOSED_QUOTE = /^(?:"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*(?:''[^']*)*')$/s;

/** Each line gets the column of its value, so without a limit, the result could grow with the square of the source. */
const MAX_ADDED_SPACES = 4_000_000;

export function repairYaml(source: string): string {
  return quoteHyphens(indentValues(source));
}

/**
 * YAML requires each line between quotes or brackets to be indented, but cfn-lint does not, and AWS's own samples have
 * such lines. Their indentation has no meaning, so it is added.
 */
function indentValues(source: string): string {
  let [repaired, offset] = ['', 0];
  for (;;) {
    const start = findInterruptedValue(source, offset);
    const end = start === undefined ? undefined : findEndOfValue(source, start);
    // If a quote or a bracket is really missing, the parser reports that.
    if (start === undefined || end === undefined) return repaired + source.slice(offset);

    const lines = source.slice(start, end).split('\n');
    const column = start - source.lastIndexOf('\n', start);
    // The parser then asks for the indentation.
    if (repaired.length - offset + lines.length * column > MAX_ADDED_SPACES) return repaired + source.slice(offset);

    repaired += source.slice(offset, start) + lines.join(`\n${' '.repeat(column)}`);
    offset = end;
  }
}

/** Returns the opening bracket or quote of the first value that the lexer leaves before it is closed. */
function findInterruptedValue(source: string, offset: number): number | undefined {
  let [start, isInBrackets] = [offset, false];
  for (const token of lex(source, offset)) {
    if (!isInBrackets) start = token.start;
    if (isInterrupted(source, token)) return start;
    isInBrackets = token.depth > 0;
  }
  return undefined;
}

/** Lexes the value as a document of its own, in which it needs no indentation. */
function findEndOfValue(source: string, start: number): number | undefined {
  for (const token of lex(source, start)) {
    if (isInterrupted(source, token)) return undefined;
    if (token.type === 'doc-mode') continue;

    const isLast = token.depth === 0;
    // If anything else follows a quote, it opens another string, and the closing one is missing.
    const next = isLast ? /[ \t]*(?:$|(?<=\s)#)/my : /\s*[,:\]}#]/y;
    next.lastIndex = token.end;
    if ((isLast || QUOTED.includes(token.type)) && !next.test(source)) return undefined;
    if (isLast) return token.end;
  }
  return undefined;
}

function isInterrupted(source: string, { type, start, end }: Token): boolean {
  return type === 'flow-error-end' || (QUOTED.includes(type) && !CLOSED_QUOTE.test(source.slice(start, end)));
}

/** In `!Join [-, [a, b]]`, the hyphen is a string in YAML 1.1. The parser follows YAML 1.2, where it begins a list. */
function quoteHyphens(source: string): string {
  const tokens = [...lex(source, 0)].filter(({ type, start, end }) => end > start && !BLANKS.includes(type));

  let [repaired, offset] = ['', 0];
  for (const [index, { type, start, end }] of tokens.entries()) {
    const [before, after] = [tokens[index - 1]?.type, tokens[index + 1]?.type];
    const isItem =
      (before === 'flow-seq-start' || before === 'comma') && (after === 'comma' || after === 'flow-seq-end');
    if (type !== 'seq-item-ind' || !isItem) continue;

    repaired += `${source.slice(offset, start)}"-"`;
    offset = end;
  }

  return repaired + source.slice(offset);
}

function* lex(source: string, offset: number): Generator<Token> {
  let token: Token = { type: null, start: offset, end: offset, depth: 0 };
  for (const text of new Lexer().lex(source.slice(offset))) {
    const type: Token['type'] = token.type === 'scalar' ? 'text' : CST.tokenType(text);
    const depth: number = token.depth + Number(OPENERS.includes(type)) - Number(CLOSERS.includes(type));
    const end: number = token.end + (MARKERS.includes(type) ? 0 : text.length);
    token = { type, start: token.end, end, depth };
    yield token;
  }
}
