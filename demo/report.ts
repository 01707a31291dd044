/**
 * What the demo shows of each step: what became of the custom resources, then what was found beside what had
 * to be.
 */
import type { WriteStream } from 'node:tty';
import { isDeepStrictEqual, styleText } from 'node:util';
import { StackEventPrinter, type StackEvent } from 'cdk-custom-resource-kit/local';

export class Report {
  private readonly events: StackEventPrinter;
  private steps = 0;
  private checks = 0;
  private failures = 0;

  /** @param verbose shows every event, as CloudFormation's console does */
  constructor(
    private readonly out: WriteStream,
    private readonly verbose: boolean,
  ) {
    this.events = new StackEventPrinter(out, { verbose });
  }

  step(title: string): void {
    this.steps += 1;
    this.out.write(`\n${this.style('bold', `${this.steps}. ${title}`)}\n`);
  }

  event(event: StackEvent): void {
    // The reason of a failure is shown by the check that expects it.
    this.events.print(this.verbose ? event : { ...event, reason: undefined });
  }

  check(what: string, got: unknown, wanted: unknown): void {
    const passed = isDeepStrictEqual(got, wanted);
    this.verdict(passed, passed ? `${what}: ${show(got)}` : `${what}: expected ${show(wanted)}, got ${show(got)}`);
  }

  /** Whether some resource failed for this reason. */
  reason(events: readonly StackEvent[], wanted: RegExp): void {
    const reasons = events.flatMap(({ status, reason }) =>
      status.endsWith('_FAILED') && reason !== undefined ? [reason] : [],
    );
    const found = reasons.find((reason) => wanted.test(reason));
    // Without what CloudFormation writes in front of the handler's words, and the place in the logs behind
    // them.
    const words = found?.replace(/^.*Message returned: /s, '').replace(/ \(log group .*$/s, '');
    this.verdict(
      found !== undefined,
      found !== undefined ? `reason: ${words}` : `no reason matches ${wanted}, got ${show(reasons)}`,
    );
  }

  /** Prints the verdict over everything; true if nothing differed. */
  finish(): boolean {
    const verdict = `${this.steps} steps, ${this.checks} checks, ${this.failures} failed`;
    this.out.write(`\n${this.style(this.failures === 0 ? 'green' : 'red', verdict)}\n`);
    return this.failures === 0 && this.checks > 0;
  }

  private verdict(passed: boolean, text: string): void {
    this.checks += 1;
    if (!passed) this.failures += 1;
    this.out.write(`   ${passed ? this.style('green', '✓') : this.style('red', '✗')} ${text}\n`);
  }

  private style(format: 'bold' | 'green' | 'red', text: string): string {
    return this.out.isTTY && process.env.NO_COLOR === undefined ? styleText(format, text) : text;
  }
}

function show(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
