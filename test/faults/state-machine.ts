/**
 * The state machine of a stack on the stage, and Step Functions around it: pauses pass in a hundredth of
 * their time.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Scenario } from './scenario';
import { AwsEndpoint } from '../../local/aws-endpoint';
import type { LambdaHost } from '../../local/lambda/lambda-host';
import { StepFunctions } from '../../local/step-functions/step-functions';
import { pollingDefinition } from '../../src/private/polling';
import { STATE_MACHINE_VARIABLE } from '../../src/wire';

const STATE_MACHINE = 'arn:aws:states:eu-west-1:123456789012:stateMachine:polling';
const PAUSE_SCALE = 0.01;

export class StateMachine {
  static async start(host: LambdaHost): Promise<StateMachine> {
    const machine = new StateMachine(host);
    const { environment } = await AwsEndpoint.start({ lambda: host, stepFunctions: machine.stepFunctions });
    machine.environment = { ...environment, [STATE_MACHINE_VARIABLE]: STATE_MACHINE };
    return machine;
  }

  /** What the responder finds it by. */
  environment: Readonly<Record<string, string>> = {};
  private readonly refusals = new Map<string, number>();
  private readonly stepFunctions: StepFunctions;

  private constructor(private readonly host: LambdaHost) {
    this.stepFunctions = new StepFunctions({
      sleep: async (ms) => delay(ms * PAUSE_SCALE),
      invoke: async (functionArn, payload) => {
        const name = functionArn.split(':')[6] ?? '';
        const left = this.refusals.get(name) ?? 0;
        this.refusals.set(name, left - 1);
        if (left > 0)
          return {
            payload: { errorType: 'Lambda.TooManyRequestsException', errorMessage: 'Rate Exceeded.' },
            functionError: 'Unhandled',
            logs: [],
          };
        return host.invoke(functionArn, payload);
      },
    });
    this.stepFunctions.put(STATE_MACHINE, JSON.stringify(pollingDefinition()));
  }

  throttle({ throttledCalls = {} }: Scenario): void {
    this.refusals.clear();
    for (const [name, calls] of Object.entries(throttledCalls)) this.refusals.set(name, calls);
  }

  /** Resolves when neither functions nor executions run. */
  async idle(): Promise<void> {
    await this.host.idle();
    await this.stepFunctions.idle();
    await this.host.idle();
  }
}
