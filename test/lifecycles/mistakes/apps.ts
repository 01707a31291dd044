/** The apps of table.ts. Each thing is a file in the folder `THINGS`, which holds its value. */
import { join } from 'node:path';
import { aws_codebuild, aws_ecs, aws_ec2, aws_lambda, aws_ssm, Duration } from 'aws-cdk-lib';
import type { Declare, Language, Place } from './mistake';
import {
  AwsCall,
  DeployTask,
  Job,
  OutputType,
  ProviderHandler,
  RelayProvider,
  RelayProviderProps,
  ResourceProvider,
  TypedCustomResource,
  type DeployTaskProps,
  type IResourceProvider,
  type ResourceProviderProps,
} from '../../../src';
import { aFolder } from '../../src/support';
import { acknowledge } from '../../support/acknowledge';

/** A piece of a handler, in the languages that can make the mistake. */
type Code = Partial<Record<Language, string>>;

export interface Hooks {
  /** Runs while the code loads. */
  readonly load?: Code;
  /** Runs in `create`, before the thing exists. */
  readonly prepare?: Code;
  /** What `update` returns after it has changed the thing. */
  readonly result?: Code;
  /** Whether `poll` returns that instead. */
  readonly polls?: true;
  /** Whether the handler is exported through `defineHandlers`, and only its `poll` deletes the thing. */
  readonly deletesSlowly?: true;
  /** Whether the function has a reserved concurrency of 0, which the provider's own prop rejects. */
  readonly isThrottled?: true;
  /** Whether the TypeScript handler has no `read`. In Python, `update` requires one. */
  readonly lacksRead?: true;
  readonly contractType?: string;
  readonly provider?: Partial<ResourceProviderProps>;
  /** Replaces the resource's properties. */
  readonly properties?: Record<string, unknown>;
}

function writeTypeScript(options: Hooks): ProviderHandler {
  const { load, prepare, result, polls, deletesSlowly, lacksRead, contractType = 'Custom::Hook' } = options;
  const code = `
    import fs from 'node:fs';
    import { defineResource } from 'cdk-custom-resource-kit/contract';
    import { defineHandler, defineHandlers } from 'cdk-custom-resource-kit/runtime';
    ${load?.typescript ?? ''}
    const validate = (value) => ('name' in value ? { value } : { issues: [{ message: 'name is missing' }] });
    const properties = { '~standard': { version: 1, vendor: 'test', validate } };
    const contract = defineResource({ resourceType: '${contractType}', properties, outputs: { id: 'string' } });
    const file = (id) => process.env.THINGS + '/' + id;
    const report = ({ physicalResourceId: id }) => (${result?.typescript ?? '{ outputs: { id } }'});
    const read = ({ physicalResourceId: id }) => (fs.existsSync(file(id)) ? { outputs: { id } } : undefined);
    const remove = ({ physicalResourceId: id }) => fs.rmSync(file(id), { force: true });
    const hook = defineHandler(contract, {
      async create({ properties, requestId, retryWhileDenied }) {
        ${prepare?.typescript ?? ''}
        const id = properties.name + '.' + requestId;
        fs.writeFileSync(file(id), properties.value);
        return { physicalResourceId: id, outputs: { id } };
      },
      update(request) {
        fs.statSync(file(request.physicalResourceId));
        fs.writeFileSync(file(request.physicalResourceId), request.properties.value);
        return ${polls ? "{ pending: 'working' }" : 'report(request)'};
      },
      ${polls ? 'poll: report,' : ''}
      ${lacksRead ? '' : 'read,'}
      ${deletesSlowly ? "delete: () => ({ pending: 'deleting' }), poll: remove" : 'delete: remove'},
      deleteUnknown: ({ properties }) => fs.rmSync(file(properties.name.trim()), { force: true }),
    });
    export const handler = ${deletesSlowly ? 'defineHandlers(hook)' : 'hook'};`;
  return ProviderHandler.fromEntry(join(aFolder({ 'hooks.ts': code }), 'hooks.ts'));
}

function writePython({ load, prepare, result, polls }: Hooks): ProviderHandler {
  const code = `
import dataclasses, os, pathlib
from custom_resource_kit import Handler, ReadResult, Result
${load?.python ?? ''}
@dataclasses.dataclass
class Hook:
    name: str
    value: str
handler = Handler(Hook)
def file(id):
    return pathlib.Path(os.environ["THINGS"], id)
${polls ? '@handler.poll' : ''}
def report(request):
    id = request.physical_resource_id
    return ${result?.python ?? 'Result(outputs={"id": id})'}
@handler.create
def create(request):
    ${prepare?.python ?? ''}
    id = f"{request.properties.name}.{request.request_id}"
    file(id).write_text(request.properties.value)
    return Result(physical_resource_id=id, outputs={"id": id})
@handler.update
def update(request):
    file(request.physical_resource_id).stat()
    file(request.physical_resource_id).write_text(request.properties.value)
    return ${polls ? 'Result(pending="working")' : 'report(request)'}
@handler.read
def read(request):
    return ReadResult() if file(request.physical_resource_id).exists() else None
@handler.delete
def delete(request):
    file(request.physical_resource_id).unlink(missing_ok=True)
@handler.delete_unknown
def delete_unknown(request):
    file(request.properties.name.strip()).unlink(missing_ok=True)
`;
  return ProviderHandler.fromPython(join(aFolder({ 'hooks.py': code }), 'hooks.py'));
}

/** Resources of a handler whose service assigns the IDs. */
export function hooks(value: string, options: Hooks = {}): Declare {
  return (place) => {
    const provider = new ResourceProvider(place.stack, 'Provider', {
      handler: place.language === 'python' ? writePython(options) : writeTypeScript(options),
      totalTimeout: options.polls && Duration.minutes(10),
      ...options.provider,
    });
    if (options.isThrottled) throttle(provider);
    // Synthesis finds some of the mistakes, but not in every handler.
    acknowledge(place.stack, 'handler', 'mayTakeOver');
    addResources(place, provider, value, options);
  };
}

/** Adds a resource that has nothing to do with the others. */
export function withBanner(declare: Declare): Declare {
  return (place) => {
    declare(place);
    new aws_ssm.StringParameter(place.stack, 'Banner', { stringValue: 'Sale' });
  };
}

function throttle(provider: ResourceProvider): void {
  for (const construct of provider.node.findAll()) {
    if (construct instanceof aws_lambda.CfnFunction) construct.reservedConcurrentExecutions = 0;
  }
}

export function relayed(code: string, options: Omit<RelayProviderProps, 'handler'> = {}): Declare {
  return (place) => {
    const handler = new aws_lambda.Function(place.stack, 'Function', {
      runtime: aws_lambda.Runtime.NODEJS_22_X,
      code: aws_lambda.Code.fromInline(code),
      handler: 'index.handler',
    });
    addResources(place, new RelayProvider(place.stack, 'Provider', { handler, ...options }), 'old', {});
  };
}

function addResources({ stack, names }: Place, provider: IResourceProvider, value: string, options: Hooks): void {
  for (const name of names) {
    const hook = new TypedCustomResource(stack, name, {
      provider,
      resourceType: 'Custom::Hook',
      properties: options.properties ?? { name, value },
      outputs: { id: OutputType.STRING },
    });
    new aws_ssm.StringParameter(stack, `${name}Id`, { stringValue: hook.getAttString('id') });
  }
}

/** `any` stands for a value from the context, here and below. */
export function secrets(value: string, { create = {}, remove = {} }: Record<string, any> = {}): Declare {
  return ({ stack, names }) => {
    const call = (action: string, parameters: object) => ({ service: 'SecretsManager', action, parameters });
    for (const name of names) {
      new AwsCall(stack, name, {
        identity: [name],
        overwrite: create.ignoreErrorCodesMatching !== undefined,
        onCreate: { ...call('createSecret', { Name: name, SecretString: value }), ...create },
        onUpdate: call('putSecretValue', { SecretId: name, SecretString: value }),
        onDelete: { ...call('deleteSecret', { SecretId: name }), ...remove },
        resources: ['*'],
      });
    }
  };
}

/** Each run of a job appends its value to its thing, as JSON. */
export function builds(VALUE: any, props: Partial<DeployTaskProps> = {}): Declare {
  return ({ stack, names }) => {
    for (const name of names) {
      const project = aws_codebuild.Project.fromProjectName(stack, `${name}Project`, name);
      new DeployTask(stack, name, { job: Job.codeBuild(project, { environment: { VALUE } }), ...props });
    }
  };
}

export function containers(value: any): Declare {
  return ({ stack, names }) => {
    const network = { vpcId: 'vpc-1', availabilityZones: ['a'], privateSubnetIds: ['subnet-1'] };
    const vpc = aws_ec2.Vpc.fromVpcAttributes(stack, 'Vpc', network);
    const cluster = aws_ecs.Cluster.fromClusterAttributes(stack, 'Cluster', { clusterName: 'shop', vpc });
    const taskDefinition = new aws_ecs.FargateTaskDefinition(stack, 'Definition');
    taskDefinition.addContainer('app', { image: aws_ecs.ContainerImage.fromRegistry('shop') });
    for (const name of names) {
      new DeployTask(stack, name, { job: Job.ecsTask({ cluster, taskDefinition, command: [name, value] }) });
    }
  };
}

export function functionJobs(VALUE: any): Declare {
  const code = `
    import fs from 'node:fs';
    const { THINGS, NAME, VALUE } = process.env;
    export const handler = async () => fs.appendFileSync(THINGS + '/' + NAME, JSON.stringify(VALUE));`;
  return ({ stack, names }) => {
    const handler = ProviderHandler.fromEntry(join(aFolder({ 'job.ts': code }), 'job.ts'));
    for (const NAME of names) {
      new DeployTask(stack, NAME, { job: Job.fromHandler(handler, { environment: { NAME, VALUE } }) });
    }
  };
}
