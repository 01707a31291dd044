/** Runs a stack's lifecycle locally for `npm run demo`, and compares the actual and expected state after each step. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { Report } from './report';
import { LocalCloudFormation, type LocalCloudFormationOptions, type StackEvent } from 'cdk-custom-resource-kit/local';

/** A stack operation and the status that it must end with. */
export interface Outcome {
  readonly title: string;
  readonly status: string;
}

/** One deployment. */
export interface Deployment<Props> extends Outcome {
  readonly props: Props;
  /** A pattern that the reason of a failed resource must match. */
  readonly reason?: RegExp;
}

export interface Lifecycle<Props, Expected extends Outcome, Step extends Expected & Deployment<Props>> {
  readonly stackName: string;
  readonly steps: readonly Step[];
  readonly destroyed: Expected;
  readonly options: Omit<LocalCloudFormationOptions, 'onEvent'>;
  /** @returns the folder of the cloud assembly */
  synthesize(outdir: string, props: Props): string;
  /** Checks the things that the handlers manage, after each step and after the stack is deleted. */
  compare(report: Report, expected: Expected): void | Promise<void>;
  /** Checks the stack's outputs after each step. */
  compareOutputs(report: Report, outputs: Readonly<Record<string, string>>, expected: Step): void | Promise<void>;
  /** Checks the stack's events after each step. */
  compareEvents?(report: Report, events: readonly StackEvent[], expected: Step): void;
}

/** @returns whether every check passed */
export async function runLifecycle<Props, Expected extends Outcome, Step extends Expected & Deployment<Props>>(
  lifecycle: Lifecycle<Props, Expected, Step>,
): Promise<boolean> {
  const { stackName, steps, destroyed, options } = lifecycle;
  const workspace = mkdtempSync(path.join(tmpdir(), `${stackName}-demo-`));
  const report = new Report(process.stdout, process.argv.includes('--verbose'));
  let cloudFormation: LocalCloudFormation | undefined;
  try {
    for (const [index, step] of steps.entries()) {
      report.step(step.title);
      const assembly = lifecycle.synthesize(path.join(workspace, `step-${index + 1}`), step.props);
      cloudFormation ??= new LocalCloudFormation(assembly, {
        ...options,
        onEvent: (event) => report.event(event),
      });
      const result = await cloudFormation.deploy(stackName, { assembly });
      report.check('stack status', result.status, step.status);
      await lifecycle.compare(report, step);
      if (step.reason !== undefined) report.reason(result.events, step.reason);
      await lifecycle.compareOutputs(report, result.outputs, step);
      lifecycle.compareEvents?.(report, result.events, step);
    }
    report.step(destroyed.title);
    report.check('stack status', (await cloudFormation?.destroy(stackName))?.status, destroyed.status);
    await lifecycle.compare(report, destroyed);
  } finally {
    await cloudFormation?.close();
    rmSync(workspace, { recursive: true, force: true });
  }
  return report.finish();
}
