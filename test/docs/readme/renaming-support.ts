/** Users on file servers, their named handlers, and the lines of docs/operate/renaming.md as that page prints them. */
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Duration, type RemovalPolicy, Stack } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import { runSample } from './run-sample';
import { type DeployOptions, LocalCloudFormation, succeeded } from '../../../local';
import { type IResourceProvider, ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { anApp, aProject, ROOT, temporaryFolder } from '../../src/support';

const API = `
  import * as fs from 'node:fs';
  import { defineHandler, defineNamedHandler } from '${ROOT}/lambda/runtime';
  const locate = ({ properties: { host, name } }) => [process.env.SERVERS, host, name].join('/');
  const find = (request) =>
    fs.existsSync(locate(request)) ? { mark: undefined, ...JSON.parse(fs.readFileSync(locate(request))) } : undefined;
  const put = (request, mark) => {
    const password = fs.readFileSync(process.env.SERVERS + '/secret', 'utf8');
    fs.writeFileSync(locate(request), JSON.stringify({ ...find(request), role: request.properties.role, password, ...mark }));
  };
  const common = { replaceOn: ['host', 'name'], delete: (request) => fs.rmSync(locate(request), { force: true }) };`;

const HANDLERS = {
  marked: 'defineNamedHandler({ ...common, find, apply: (request) => put(request, { mark: request.owner }) })',
  unmarked: 'defineNamedHandler({ ...common, hasMark: false, find, apply: (request) => put(request) })',
  marksOnce: `defineNamedHandler({
    ...common, find, apply: (request, found) => put(request, found ? {} : { mark: request.owner }),
  })`,
  /** It is no named handler, so it stores a plain mark. */
  plain: `defineHandler({
    ...common,
    create: (request) => {
      if (find(request) && !request.owns(find(request).mark)) throw new Error('The name is taken.');
      put(request, { mark: request.owner });
      return { physicalResourceId: request.properties.host + '/' + request.properties.name };
    },
    update: (request) => put(request),
    read: (request) => (request.owns(find(request)?.mark) ? {} : undefined),
  })`,
};

export type Kind = keyof typeof HANDLERS;

let project: string | undefined;

export function aUserProvider(scope: Construct, kind: Kind = 'marked'): ResourceProvider {
  const files = Object.entries(HANDLERS).map(([name, code]) => [
    `${name}.ts`,
    `${API} export const handler = ${code};`,
  ]);
  project ??= aProject(Object.fromEntries(files));

  // The runtime waits for a missing mark for a third of the timeout.
  const props = { handler: ProviderHandler.fromEntry(join(project, `${kind}.ts`)), timeout: Duration.seconds(20) };
  return ResourceProvider.getOrCreate(scope, 'Users', props);
}

export interface UserProps {
  readonly kind?: Kind;
  readonly provider?: IResourceProvider;
  readonly removalPolicy?: RemovalPolicy;
  readonly host?: string;
  readonly name?: string;
  readonly role?: string;
}

export function aUser(scope: Construct, id: string, props: UserProps = {}): TypedCustomResource {
  const { kind, provider = aUserProvider(scope, kind), removalPolicy, ...given } = props;
  const properties = { host: 'db1', name: 'bob', role: 'reader', ...given };
  return new TypedCustomResource(scope, id, { provider, resourceType: 'Custom::User', removalPolicy, properties });
}

/** Runs the page's sample that has these words, without the lines for a construct that is not in `declared`. */
export function follow(words: string, declared: Record<string, Construct>, edit = (code: string) => code): void {
  const dropOthers = (code: string): string =>
    code.replace(/^Things\.of\((\w+)\).*$/gm, (line, name: string) => (name in declared ? line : ''));
  const [stack] = Object.values(declared).map((construct) => Stack.of(construct));
  runSample(stack!, 'operate/renaming.md', words, { declared, edit: (code) => edit(dropOthers(code)) });
}

export type Stacks = Record<string, (stack: Stack) => unknown>;

/** @throws with the errors of synthesis */
export function synthesize(stacks: Stacks) {
  const app = anApp({ outdir: temporaryFolder() });
  for (const [name, define] of Object.entries(stacks)) define(new Stack(app, name));
  const assembly = app.synth();

  const errors = assembly.stacks.flatMap(({ messages }) => messages).filter(({ level }) => level === 'error');
  if (errors.length > 0) throw new Error(errors.map(({ entry }) => entry.data).join('\n'));
  return assembly;
}

interface User {
  readonly mark?: string;
  readonly role?: string;
  readonly password?: string;
  /** No handler writes this, so a user that has it was never deleted. */
  readonly data?: string;
}

export const KEPT = { data: 'three orders' };

/** An account, and two servers: `db1`, which `alias` also leads to, and `db2`. */
export class World {
  readonly folder = temporaryFolder();
  readonly log: string[] = [];
  private opened: LocalCloudFormation | undefined;

  constructor() {
    for (const host of ['db1', 'db2']) mkdirSync(join(this.folder, host));
    symlinkSync('db1', join(this.folder, 'alias'));
    this.setSecret('first');
  }

  get cloud(): LocalCloudFormation {
    if (this.opened === undefined) throw new Error('Deploy a stack first.');
    return this.opened;
  }

  read(user = 'db1/bob'): User | undefined {
    const file = join(this.folder, user);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  }

  edit(members: User, user = 'db1/bob'): void {
    writeFileSync(join(this.folder, user), JSON.stringify({ ...this.read(user), ...members }));
  }

  drop(user = 'db1/bob'): void {
    rmSync(join(this.folder, user));
  }

  setSecret(password: string): void {
    writeFileSync(join(this.folder, 'secret'), password);
  }

  /** Deploys one stack of an app, by default its last. */
  async attempt(stacks: Stacks, options: DeployOptions = {}, name = Object.keys(stacks).at(-1)) {
    const assembly = synthesize(stacks);
    this.opened ??= new LocalCloudFormation(assembly, {
      pauseScale: 0.02,
      lambda: { environment: { SERVERS: this.folder }, log: ({ message }) => void this.log.push(message) },
    });
    return this.opened.deploy(name, { assembly, ...options });
  }

  async deploy(stacks: Stacks, order = Object.keys(stacks)): Promise<void> {
    for (const name of order) succeeded(await this.attempt(stacks, {}, name));
  }

  /** Deploys the first version, and gives bob his data. */
  async start(stacks: Stacks): Promise<void> {
    await this.deploy(stacks);
    this.edit(KEPT);
  }

  /** Expects that the last stack deploys, forces its rollback, and expects that bob still has his data. */
  async rollBack(stacks: Stacks): Promise<void> {
    const { status, reason } = await this.attempt(stacks, { forceRollback: true });

    expect([status, reason]).toEqual([expect.stringMatching(/ROLLBACK_COMPLETE$/), expect.stringMatching(/forced/i)]);
    expect(this.read()).toMatchObject(KEPT);
  }

  /** Expects that the last stack fails and rolls back. Returns the reasons of its resources. */
  async fail(stacks: Stacks): Promise<string> {
    const { status, events } = await this.attempt(stacks);

    expect(status).toMatch(/ROLLBACK_COMPLETE$/);
    return events.map(({ reason }) => reason).join('\n');
  }

  /** Expects that bob has his data, and that this stack owns him, so that he is deleted with it. */
  async expectOwner(stackName: string): Promise<void> {
    expect(this.read()).toMatchObject(KEPT);

    succeeded(await this.cloud.destroy(stackName));

    expect(this.read()).toBeUndefined();
  }

  async close(): Promise<void> {
    await this.opened?.close();
  }
}
