/** Prints each step of the demo: the events of the custom resources, then the results of the checks. */
import type { WriteStream } from 'node:tty';
import { isDeepStrictEqual, styleText } from 'node:util';
import { StackEventPrinter, type StackEvent } from 'cdk-custom-resource-kit/local';

export class Report {
  private readonly events: StackEventPrinter;
  private steps = 0;
  private checks = 0;
  private failures = 0;

  /** @param verbose whether to print every event, as the CloudFormation console does */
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
    // The check that expects a failure prints its reason.
    this.events.print(this.verbose ? event : { ...event, reason: undefined });
  }

  check(what: string, actual: unknown, expected: unknown): void {
    const passed = isDeepStrictEqual(actual, expected);
    this.record(
      passed,
      passed ? `${what}: ${show(actual)}` : `${what}: expected ${show(expected)}, got ${show(actual)}`,
    );
  }

  /** Checks that a resource failed with a reason that matches the pattern. */
  reason(events: readonly StackEvent[], expected: RegExp): void {
    const reasons = events.flatMap(({ status, reason }) =>
      status.endsWith('_FAILED') && reason !== undefined ? [reason] : [],
    );
    const found = reasons.find((reason) => expected.test(reason));
    // Omit CloudFormation's prefix and the log location. This affects only what is printed.
    const message = found?.replace(/^.*Message returned: /s, '').replace(/ \(log group .*$/is, '');
    this.record(
      found !== undefined,
      found !== undefined ? `reason: ${message}` : `no reason matches ${expected}, got ${show(reasons)}`,
    );
  }

  /** Prints the summary, and returns whether every check passed. */
  finish(): boolean {
    const summary = `${this.steps} steps, ${this.checks} checks, ${this.failures} failed`;
    this.out.write(`\n${this.style(this.failures === 0 ? 'green' : 'red', summary)}\n`);
    return this.failures === 0 && this.checks > 0;
  }

  private record(passed: boolean, text: string): void {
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
