/**
 * Checks that the compiler rejects code, and where. In a case, `«` and `»` enclose the token at which the error must
 * be reported. A case without them must compile.
 */

/** The name of a case, its code, and optionally an identifier or type that the error must mention. */
export type Case = readonly [name: string, code: string, mentions?: string];

interface PlacedCase {
  readonly name: string;
  readonly firstLine: number;
  readonly lastLine: number;
  /** The line of the marked token, if there is one. */
  readonly markedLine?: number;
  readonly mentions: string;
}

/** Builds a source file with `head` in line 1, a block for each case, and each marked token on a line of its own. */
export function layOut(head: string, cases: readonly Case[]): { source: string; cases: readonly PlacedCase[] } {
  const lines = [head.replaceAll('\n', ' ')];
  const placed = cases.map(([name, code, mentions = '']) => {
    const firstLine = lines.length + 1;
    lines.push(...`{ ${code} }`.split(/[«»]/));
    const markedLine = code.includes('«') ? firstLine + 1 : undefined;
    return { name, firstLine, lastLine: lines.length, markedLine, mentions };
  });
  return { source: lines.join('\n'), cases: placed };
}

/** The entry for line 1, which must compile. */
export const HEAD: PlacedCase = { name: 'the declarations', firstLine: 1, lastLine: 1, mentions: '' };

/** @param errors all errors of the file, each as `line: message` */
export function expectErrorOnlyAtMark(errors: readonly string[], placed: PlacedCase): void {
  const { firstLine, lastLine, markedLine, mentions } = placed;
  const found = errors
    .map((error) => ({ line: Number.parseInt(error, 10), error }))
    .filter(({ line }) => line >= firstLine && line <= lastLine);

  expect(found).toEqual(
    markedLine === undefined ? [] : [{ line: markedLine, error: expect.stringContaining(mentions) }],
  );
}
