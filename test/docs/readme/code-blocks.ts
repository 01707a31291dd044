/** Extracts the code blocks from Markdown, so that a test can compile them. */

export interface CodeBlock {
  readonly language: string;
  readonly code: string;
}

export function parseCodeBlocks(markdown: string): readonly CodeBlock[] {
  return [...markdown.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)].map(([, language = '', code = '']) => ({
    language,
    code,
  }));
}

/** Returns the file name from a block's first line, such as "// test/stack.test.ts". */
export function parseFileName(block: CodeBlock): string {
  const name = /^\/\/ ([\w./-]+\.ts)\b/.exec(block.code)?.[1];
  if (name === undefined) {
    throw new Error(`The first line of this code block must be a comment with its file name:\n${block.code}`);
  }
  return name;
}

/** Wraps a block in jsii-rosetta's fixture. Imports and declarations go to the top, and statements replace `/// here`. */
export function wrapInFixture(fixture: string, code: string): string {
  const isTopLevel = (line: string): boolean => /^(?:import|declare) /.test(line);
  const imports = code.split('\n').filter(isTopLevel);
  const statements = code.split('\n').filter((line) => !isTopLevel(line));
  return [...imports, fixture.replace('/// here', () => statements.join('\n'))].join('\n');
}
