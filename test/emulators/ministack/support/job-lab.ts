/**
 * Deploys test/emulators/ministack/apps/deploy-task.ts. The calls of its functions pass through a gateway, which checks
 * them against the stack's policies, and forwards them to the emulator or to the fakes.
 */
import { once } from 'node:events';
import { createServer, request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { Lambda, Runtime } from '@aws-sdk/client-lambda';
import { SFN } from '@aws-sdk/client-sfn';
import { ACCOUNT, JobPermissions, type Call } from './job-permissions';
import { toRecord } from '../../../../lambda/shared/values';
import { LocalCloudFormation, type StackResult } from '../../../../local';
import type { ResourceOperation } from '../../../../local/cloudformation/resources/aws-resource';
import { formatAddress, listenOnLoopback } from '../../../../local/shared/loopback';
import { anApp } from '../../../src/support';
import { JobServices } from '../../../support/fakes/jobs';
import { SimulatedAws } from '../../../support/fakes/simulated-aws';
import { aZip } from '../../../support/fakes/zip';
import { defineJobs, type Release } from '../apps/deploy-task';

const EMULATOR = process.env.AWS_ENDPOINT_URL ?? '';
const SERVICES = ['ECS', 'CODEBUILD', 'CLOUDWATCH_LOGS', 'SFN', 'CLOUDFORMATION'];

/** The name of the library's own state machine, which the responder starts. */
const POLLING = /custom-resource-kit-/;

/** The names of services in a signature. */
export type Service = 'ecs' | 'logs' | 'codebuild';

export class JobLab {
  static async start(): Promise<JobLab> {
    const lab = new JobLab(await SimulatedAws.start());
    await listenOnLoopback(lab.gateway);
    return lab;
  }

  readonly fakes = new JobServices(ACCOUNT);
  readonly permissions = new JobPermissions(/^ResourceProviderAwsCallFunction/);
  /** The calls of all operations. */
  readonly calls: Call[] = [];
  readonly denied: unknown[] = [];
  /** The services that the fakes serve. The emulator serves the others. */
  faked: readonly Service[] = [];

  private readonly gateway = createServer((request, response) => {
    this.forward(request, response).catch((error: unknown) => {
      response.writeHead(400).end(JSON.stringify({ __type: 'GatewayError', message: String(error) }));
    });
  });
  private deployed: LocalCloudFormation | undefined;

  private constructor(private readonly aws: SimulatedAws) {
    aws.respond = (call) => this.fakes.respond(call);
  }

  get cloudFormation(): LocalCloudFormation {
    if (this.deployed === undefined) throw new Error('Nothing was deployed.');
    return this.deployed;
  }

  async deploy(release: Release): Promise<StackResult> {
    const app = anApp();
    defineJobs(app, release);
    const assembly = app.synth();
    const endpoints = SERVICES.map((name) => [`AWS_ENDPOINT_URL_${name}`, `http://${formatAddress(this.gateway)}`]);
    this.deployed ??= new LocalCloudFormation(assembly, {
      emulator: EMULATOR,
      lambda: { environment: Object.fromEntries(endpoints) },
      // So that each of the jobs reports its own failure.
      requestsInFlight: 'wait',
      pauseScale: 0.1,
      longestWaitSeconds: 60,
      failures: async (operation) => {
        this.permissions.apply(operation);
        await this.copyToEmulator(operation);
        return operation.logicalId === 'Sibling' && operation.operation === 'Create' ? 'no capacity' : undefined;
      },
    });
    return this.deployed.deploy('Jobs', { assembly });
  }

  async stop(): Promise<void> {
    await this.deployed?.close();
    await this.aws.close();
    this.gateway.close();
    this.gateway.closeAllConnections();
  }

  /** local/ keeps functions and state machines to itself. Of the functions, only the job's has a name. */
  private async copyToEmulator({ operation, type, properties }: ResourceOperation): Promise<void> {
    const read = (property: string): string => String(properties[property]);
    const [name, definition, roleArn] = [read('StateMachineName'), read('DefinitionString'), read('RoleArn')];
    if (type === 'AWS::StepFunctions::StateMachine' && !POLLING.test(name)) {
      const [sfn, stateMachineArn] = [new SFN(), `arn:aws:states:us-east-1:${ACCOUNT}:stateMachine:${name}`];
      if (operation === 'Create') await sfn.createStateMachine({ name, definition, roleArn });
      if (operation === 'Update') await sfn.updateStateMachine({ stateMachineArn, definition });
      if (operation === 'Delete') await sfn.deleteStateMachine({ stateMachineArn });
    }
    const { FunctionName, Code, Timeout } = properties;
    if (type === 'AWS::Lambda::Function' && typeof FunctionName === 'string') {
      const [lambda, ZipFile] = [new Lambda(), aZip({ 'index.js': String(toRecord(Code).ZipFile) })];
      const settings = {
        FunctionName,
        Handler: read('Handler'),
        Role: read('Role'),
        Runtime: Object.values(Runtime).find((one) => one === properties.Runtime),
        Timeout: Timeout === undefined ? undefined : Number(Timeout),
      };
      if (operation === 'Create') await lambda.createFunction({ ...settings, Code: { ZipFile } });
      if (operation === 'Update') await lambda.updateFunctionCode({ FunctionName, ZipFile });
      if (operation === 'Delete') await lambda.deleteFunction({ FunctionName });
    }
  }

  private async forward(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, headers } = request;
    const body = await buffer(request);
    const target = headers['x-amz-target'];
    const parameters = target ? JSON.parse(`${body}`) : Object.fromEntries(new URLSearchParams(`${body}`));
    const call = { action: target ? String(target).replace(/^.*[.]/, '') : parameters.Action, parameters };
    const service = headers.authorization?.split('/')[3];
    const isResponder = call.action === 'StartExecution' && POLLING.test(parameters.stateMachineArn);
    if (!isResponder) {
      this.calls.push(call);
      this.denied.push(...this.permissions.listDenied(call));
    }
    const remote = this.faked.some((one) => one === service) ? this.aws.endpoint : EMULATOR;
    const url = isResponder || service === 'cloudformation' ? await this.findLocalEndpoint() : remote;
    const [reply] = await once(httpRequest(url, { method, headers }).end(body), 'response');
    reply.pipe(response.writeHead(reply.statusCode, reply.headers));
  }

  private async findLocalEndpoint(): Promise<string> {
    // eslint-disable-next-line dot-notation -- only functions are meant to know this address
    const { aws } = await this.cloudFormation['start']();
    return aws.environment.AWS_ENDPOINT_URL_SFN ?? '';
  }
}
