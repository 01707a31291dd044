/**
 * Reads a cloud assembly: the folder that `cdk synth` writes, `cdk.out` by default.
 *
 * https://docs.aws.amazon.com/cdk/v2/guide/configure-synth.html; only its files are read, so that any version of the CDK will do.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isRecord, membersOf } from '../../json';
import { creationOrder } from '../stack/dependency-graph';

/** A folder, or an object that knows its folder, such as what the CDK's `app.synth()` returns. */
export type CloudAssembly = string | { readonly directory: string };

/** Where a template came from. A type of its own, so that a saved state can tell the place as it is seen from the state's file. */
export class AssemblyFolder {
  public readonly directory: string;

  constructor(assembly: CloudAssembly) {
    // Functions run in folders of their own, from which a relative path would lead nowhere.
    this.directory = resolve(typeof assembly === 'string' ? assembly : assembly.directory);
  }
}

export interface AssemblyStack {
  readonly stackName: string;
  /** Other names that users know the stack by: the artifact's id and the path of its construct. */
  readonly aliases: readonly string[];
  readonly templateFile: string;
  /** Folder of the assembly that holds the stack: a stage's own for stacks of a stage. */
  readonly directory: string;
  /** Undefined where the stack does not name one. */
  readonly region?: string;
  readonly accountId?: string;
}

/** @returns each stack after those that it depends on @throws if the folder holds no assembly */
export function readStacks(assembly: CloudAssembly): readonly AssemblyStack[] {
  const { directory } = new AssemblyFolder(assembly);
  const artifacts = artifactsOf(directory);
  const dependencies = new Map(
    [...artifacts].map(([id, { dependencies: given }]) => [
      id,
      new Set(Array.isArray(given) ? given.filter((other) => artifacts.has(other)) : []),
    ]),
  );
  return creationOrder(dependencies).flatMap((id) => {
    const artifact = artifacts.get(id) ?? {};
    if (artifact.type === 'aws:cloudformation:stack') return [stackOf(id, artifact, directory)];
    if (artifact.type !== 'cdk:cloud-assembly') return [];
    const { directoryName = `assembly-${id}` } = membersOf(artifact.properties);
    return readStacks(join(directory, String(directoryName)));
  });
}

/** @param stackName may be left out when the assembly holds one stack */
export function findStack(assembly: CloudAssembly, stackName: string | undefined): AssemblyStack {
  const stacks = readStacks(assembly);
  const names = stacks.map((stack) => stack.stackName).join(', ');
  if (stackName === undefined) {
    const [only, ...others] = stacks;
    if (only === undefined) throw new Error('the assembly holds no stack');
    if (others.length > 0) throw new Error(`stackName: the assembly holds several stacks, name one of [${names}]`);
    return only;
  }
  const found = stacks.find((stack) => stack.stackName === stackName || stack.aliases.includes(stackName));
  if (found === undefined) throw new Error(`stackName: the assembly has no stack "${stackName}", it holds [${names}]`);
  return found;
}

/** Transforms that leave a template's resources as they are, or are done here. Others rewrite them, in AWS. */
const HARMLESS_TRANSFORM = /^AWS::(LanguageExtensions|SecretsManager-.*|CodeDeployBlueGreen)$/;

/** @throws for a template that only AWS can complete */
export function readTemplate({ directory, templateFile }: Pick<AssemblyStack, 'directory' | 'templateFile'>): unknown {
  const template = readJson(join(directory, templateFile));
  const transforms = isRecord(template) && template.Transform !== undefined ? [template.Transform].flat() : [];
  const [unknown] = transforms.filter((name) => typeof name !== 'string' || !HARMLESS_TRANSFORM.test(name));
  if (unknown === undefined) return template;
  throw new Error(
    `${templateFile}: the transform ${typeof unknown === 'string' ? unknown : JSON.stringify(unknown)} does not run here`,
  );
}

function readJson(file: string): unknown {
  return JSON.parse(readFileSync(file, 'utf8'));
}

type Artifact = Readonly<Record<string, unknown>>;

/** Everything that the assembly's manifest lists, by id. */
function artifactsOf(directory: string): ReadonlyMap<string, Artifact> {
  const file = join(directory, 'manifest.json');
  if (!existsSync(file))
    throw new Error(`assembly: "${directory}" holds no manifest.json; give the folder that cdk synth writes`);
  const { artifacts } = membersOf(readJson(file));
  return new Map(Object.entries(membersOf(artifacts)).map(([id, artifact]) => [id, membersOf(artifact)]));
}

function stackOf(id: string, artifact: Artifact, directory: string): AssemblyStack {
  const properties = membersOf(artifact.properties);
  const templateFile = text(properties.templateFile);
  if (templateFile === undefined) throw new Error(`assembly: artifact "${id}" in "${directory}" names no templateFile`);
  const [, accountId, region] = /^aws:\/\/([^/]+)\/(.+)$/.exec(text(artifact.environment) ?? '') ?? [];
  return {
    stackName: text(properties.stackName) ?? id,
    aliases: [id, text(artifact.displayName) ?? id],
    templateFile,
    directory,
    region: region === 'unknown-region' ? undefined : region,
    accountId: accountId === 'unknown-account' ? undefined : accountId,
  };
}

function text(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

export interface PublishedFile {
  /** May contain placeholders such as `${AWS::Region}`. */
  readonly bucketName: string;
  readonly objectKey: string;
  readonly path: string;
}

/** What the assembly publishes, by its asset manifests; paths are as seen from its folder. */
export function publishedFiles(directory: string): readonly PublishedFile[] {
  const entriesIn = (value: unknown) => Object.values(membersOf(value)).map(membersOf);
  const manifests = [...artifactsOf(directory).values()]
    .filter(({ type }) => type === 'cdk:asset-manifest')
    .flatMap(({ properties }) => text(membersOf(properties).file) ?? [])
    .map((file) => membersOf(readJson(join(directory, file))));
  return manifests
    .flatMap(({ files }) => entriesIn(files))
    .flatMap(({ source, destinations }) => {
      const { path } = membersOf(source);
      if (typeof path !== 'string') return [];
      return entriesIn(destinations).map(({ bucketName, objectKey }) => ({
        bucketName: String(bucketName),
        objectKey: String(objectKey),
        path,
      }));
    });
}
