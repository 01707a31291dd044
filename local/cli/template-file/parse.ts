/** Parses YAML or JSON to nodes whose scalars are all strings, and rejects a file whose syntax is invalid. */
import { Document, LineCounter, Node, parseDocument, visit, YAMLError } from 'yaml';
import { TOO_DEEP } from '../../cloudformation/template/limits';

const FIXES: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: 'A template is one YAML document. Remove this --- and what follows it.',
  MULTIPLE_TAGS: 'A value can have only one tag. Write the outer function in its long form, such as Fn::Base64: !Sub',
};

/** What a template that was copied from a page may have in the line of an error. The parser names none of these. */
const PASTED: readonly (readonly [RegExp, string])[] = [
  [/^ *\u00a0|:\u00a0/, 'This line has a no-break space (U+00A0). Replace it with an ordinary space.'],
  [/^```/, "This line is Markdown's code fence. Remove it, and the one at the end."],
  [/^\s*\/\//, 'A template cannot have a comment that begins with //. Remove it.'],
];

export interface ParsedFile {
  readonly source: string;
  readonly root: Node | null;
  readonly lineCounter: LineCounter;
}

export function parseYaml(source: string): ParsedFile {
  const lineCounter = new LineCounter();
  const document = parseDocument(source, { schema: 'failsafe', uniqueKeys: false, lineCounter, prettyErrors: false });
  const [error] = document.errors;
  if (error === undefined) return { source, root: document.contents, lineCounter };

  const { code, message } = error;
  if (code === 'RESOURCE_EXHAUSTION') throw new Error(TOO_DEEP);

  const { line } = lineCounter.linePos(locateError(document, error));
  const text = source.slice(lineCounter.lineStarts[line - 1], lineCounter.lineStarts[line]);
  const problem =
    FIXES[code] ??
    PASTED.find(([pattern]) => pattern.test(text))?.[1] ??
    `${message}. Correct the indentation, quotes or brackets of this line or the next.`;
  throw new Error(`Line ${line}: ${problem}`);
}

/** The parser reports a missing quote where the string ends, which may be the end of the file. */
function locateError(document: Document, { code, pos: [position] }: YAMLError): number {
  let start = position;
  visit(document, {
    Scalar: (_, { type, range }) => {
      if (code === 'MISSING_CHAR' && type?.startsWith('QUOTE') && range?.[1] === position) [start] = range;
    },
  });
  return start;
}

export function findLine({ lineCounter }: ParsedFile, node: Node): number {
  return lineCounter.linePos(node.range?.[0] ?? 0).line;
}

export function rejectNode(file: ParsedFile, node: Node, problem: string): never {
  throw new Error(`Line ${findLine(file, node)}: ${problem}`);
}
