/** A stack's state machine in a local Step Functions, in which pauses take a hundredth of their real time. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Scenario } from './scenario';
import { AwsEndpoint } from '../../../local/aws-endpoint';
import type { LambdaHost } from '../../../local/lambda/lambda-host';
import { StepFunctions } from '../../../local/step-functions/step-functions';
import { createPollingDefinition } from '../../../src/provider/private/polling';
import { STATE_MACHINE_VARIABLE } from '../../../src/wire';

const STATE_MACHINE = 'arn:aws:states:eu-west-1:123456789012:stateMachine:polling';
const PAUSE_SCALE = 0.01;

export class StateMachine {
  static async start(host: LambdaHost): Promise<StateMachine> {
    const machine = new StateMachine(host);
    const { environment } = await AwsEndpoint.start({ lambda: host, stepFunctions: machine.stepFunctions });
    machine.environment = { ...environment, [STATE_MACHINE_VARIABLE]: STATE_MACHINE };
    return machine;
  }

  /** The environment variables with which the responder finds the state machine. */
  environment: Readonly<Record<string, string>> = {};
  private readonly remainingThrottles = new Map<string, number>();
  private readonly stepFunctions: StepFunctions;

  private constructor(private readonly host: LambdaHost) {
    this.stepFunctions = new StepFunctions({
      sleep: async (ms) => delay(ms * PAUSE_SCALE),
      invoke: async (functionArn, payload) => {
        const name = functionArn.split(':')[6] ?? '';
        const left = this.remainingThrottles.get(name) ?? 0;
        this.remainingThrottles.set(name, left - 1);
        if (left > 0) {
          return {
            payload: { errorType: 'Lambda.TooManyRequestsException', errorMessage: 'Rate Exceeded.' },
            functionError: 'Unhandled',
            logs: [],
          };
        }
        return host.invoke(functionArn, payload);
      },
    });
    this.stepFunctions.put(STATE_MACHINE, JSON.stringify(createPollingDefinition()));
  }

  throttle({ throttledCalls = {} }: Scenario): void {
    this.remainingThrottles.clear();
    for (const [name, calls] of Object.entries(throttledCalls)) this.remainingThrottles.set(name, calls);
  }

  /** Resolves when no function or execution is running. */
  async idle(): Promise<void> {
    await this.host.idle();
    await this.stepFunctions.idle();
    await this.host.idle();
  }
}
