/** Splits a stream into lines. The last line does not need a line break. */
export class LineSplitter {
  private rest = '';

  public constructor(private readonly line: (chunk: string) => void) {}

  public add(chunk: string): void {
    const lines = (this.rest + chunk).split('\n');
    this.rest = lines.pop() ?? '';
    for (const line of lines) this.line(line);
  }

  public end(): void {
    if (this.rest !== '') this.line(this.rest);
    this.rest = '';
  }
}
