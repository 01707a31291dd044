/** An emulator's CloudFormation, whose stacks have one resource each. The test decides what becomes of it. */
import { createServer, Server } from 'node:http';
import { text } from 'node:stream/consumers';
import { writeAssembly } from './mini-assembly';
import { toRecord, tryParseJson } from '../../../local/shared/json';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { escapeXml } from '../../../local/store/s3-error';

export interface Declared {
  readonly Type: string;
  readonly Properties: Readonly<Partial<Record<string, unknown>>>;
}

/** A resource's `Ref` and attributes. */
type Values = Readonly<Partial<Record<string, string>>>;

type Output = string | { readonly Ref?: string; readonly 'Fn::GetAtt'?: readonly [string, string] };

interface Template {
  readonly Resources: { readonly Resource: Declared };
  readonly Outputs: Readonly<Record<string, { readonly Value: Output }>>;
}

interface FakeStack extends Template {
  readonly values: Values;
}

/** Runs when a resource is created or its declaration changes. It may throw, which rejects the request. */
export type Provide = (resource: Declared, stackName: string, before?: Values) => Values;

export interface FakeEmulator {
  readonly url: string;
  readonly stacks: Map<string, FakeStack>;
  /** The streams of every log group. */
  readonly logStreams: object[];
  /** The bodies of the requests to other services. */
  readonly others: string[];
}

const servers: Server[] = [];
afterEach(() => servers.splice(0).forEach((server) => server.close().closeAllConnections()));

export async function startEmulator(provide: Provide = (_, name) => ({ Ref: name })): Promise<FakeEmulator> {
  const stacks = new Map<string, FakeStack>();
  const others: string[] = [];
  const logStreams: object[] = [];
  const findQueue = (name: string) =>
    [...stacks.values()].some(({ Resources }) => Resources.Resource.Properties.QueueName === name) ? `/${name}` : '';
  const handle = (body: string): string => {
    const { Action, StackName = '', TemplateBody = '' } = Object.fromEntries(new URLSearchParams(body));
    const { QueueName, logGroupName, limit } = toRecord(tryParseJson(body));
    const before = stacks.get(StackName);
    if (Action === 'DescribeStacks') return before ? describe(before) : toError('The stack does not exist');
    if (Action === 'GetTemplate') return `<TemplateBody>${escapeXml(JSON.stringify(before))}</TemplateBody>`;
    if (Action === 'ListStacks') return [...stacks.keys()].map((name) => `<StackName>${name}</StackName>`).join('');
    if (QueueName !== undefined) return JSON.stringify({ QueueUrl: findQueue(String(QueueName)) });
    if (logGroupName !== undefined && limit !== undefined) return JSON.stringify({ logStreams });
    if (Action === 'CreateStack' && before !== undefined) return toError('AlreadyExistsException');
    if (Action === 'CreateStack' || Action === 'UpdateStack') {
      const template: Template = JSON.parse(TemplateBody);
      const isSame = before !== undefined && JSON.stringify(before.Resources) === JSON.stringify(template.Resources);
      // Like moto, it keeps the stack of a resource that it rejects.
      stacks.set(StackName, before ?? { ...template, values: {} });
      const values = isSame ? before.values : provide(template.Resources.Resource, StackName, before?.values);
      stacks.set(StackName, { ...template, values });
    } else if (Action === 'DeleteStack') stacks.delete(StackName);
    else others.push(body);
    return `<${Action}Response/>`;
  };
  const server = createServer(async (request, response) => {
    const handled = text(request).then(handle);
    response.end(await handled.catch((error: Error) => toError(error.message)));
  });
  servers.push(server);
  await listenOnLoopback(server);
  return { url: `http://${formatAddress(server)}`, stacks, logStreams, others };
}

function describe({ Outputs, values }: FakeStack): string {
  const members = Object.entries(Outputs).map(([key, { Value }]) => {
    const value = typeof Value === 'string' ? Value : values[Value.Ref ? 'Ref' : (Value['Fn::GetAtt']?.[1] ?? '')];
    return value && `<member><OutputKey>${key}</OutputKey><OutputValue>${escapeXml(value)}</OutputValue></member>`;
  });
  return `<StackStatus>CREATE_COMPLETE</StackStatus>${members.join('')}`;
}

function toError(message: string): string {
  return `<ErrorResponse><Message>${escapeXml(message)}</Message></ErrorResponse>`;
}

/** Writes an app whose stack `Shop` has the resource `It`. Its outputs are the resource's `Ref` and these attributes. */
export function aShop(Type: string, Properties: object = {}, ...attributes: readonly string[]): string {
  const outputs = attributes.map((name) => [name, { Value: { 'Fn::GetAtt': ['It', name] } }]);
  const Outputs = { Ref: { Value: { Ref: 'It' } }, ...Object.fromEntries(outputs) };
  return writeAssembly({ stacks: { Shop: { template: { Resources: { It: { Type, Properties } }, Outputs } } } });
}
