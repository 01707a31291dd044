/**
 * The file that keeps stacks from one command to the next, and what lies beside it: the code of its functions
 * (`.code`), and the lock of the command that works on it (`.lock`).
 */
import {
  constants,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { StackState } from './stack-state';
import { isStateVersion2, readStateVersion2 } from './state-version-2';
import { isRecord, jsonOrText, messageOf } from '../../json';
import { AssemblyFolder } from '../assembly/cloud-assembly';
import { findAsset } from '../assembly/function-code';
import { StackStatus } from '../events/stack-event';
import { membersOf } from '../template/value';

/** Readable and writable by its owner alone. */
const PRIVATE = 0o600;

/** Where the code of a state file's functions is kept. */
export function codeFolder(file: string): string {
  return `${realFile(file)}.code`;
}

/** @throws for a file that `writeStateFile` of this or an earlier version has not written */
export function readStateFile(file: string): SavedState {
  const fix = 'give the file that deploy has written: a new one knows nothing of what is deployed';
  let state: SavedState | undefined;
  try {
    state = stateOfText(readFileSync(file, 'utf8'), dirname(resolve(file)));
  } catch (cause) {
    throw new Error(`"${file}" cannot be read: ${messageOf(cause)}; ${fix}`, { cause });
  }
  if (state !== undefined) return state;
  throw new Error(`"${file}" holds no stacks, or those of a newer version of this package; ${fix}`);
}

/** From each of these statuses a stack can be deployed, deleted or rolled back, with all that it holds. */
const AFTER_AN_INTERRUPTION: Partial<Record<StackStatus, StackStatus>> = {
  CREATE_IN_PROGRESS: 'ROLLBACK_FAILED',
  ROLLBACK_IN_PROGRESS: 'ROLLBACK_FAILED',
  UPDATE_IN_PROGRESS: 'UPDATE_ROLLBACK_FAILED',
  UPDATE_ROLLBACK_IN_PROGRESS: 'UPDATE_ROLLBACK_FAILED',
  UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS: 'UPDATE_ROLLBACK_FAILED',
  UPDATE_COMPLETE_CLEANUP_IN_PROGRESS: 'UPDATE_COMPLETE',
  DELETE_IN_PROGRESS: 'DELETE_FAILED',
};

/** The stacks as they are if the operation that is under way never continues. */
export function asInterrupted(stacks: readonly StackState[]): readonly StackState[] {
  // Under a root that is paused or whose rollback failed, a nested stack keeps waiting for its cleanup.
  const isUnderWay = ({ parentId, status }: StackState): boolean => {
    const parent = stacks.find(({ stackId }) => stackId === parentId);
    return parent === undefined ? status in AFTER_AN_INTERRUPTION : isUnderWay(parent);
  };
  return stacks.map((stack) =>
    isUnderWay(stack) ? { ...stack, status: AFTER_AN_INTERRUPTION[stack.status] ?? stack.status } : stack,
  );
}

/** Whatever ends the process meanwhile, the file is the old one or the new one, and its code is there. */
export function writeStateFile(file: string, state: SavedState): void {
  const target = realFile(file);
  const folder = codeFolder(file);
  const kept = keepCode(state.stacks, folder);
  const text = textOfState(state, dirname(resolve(file)));
  replace(target, (draft) => writeFileSync(draft, text, { mode: PRIVATE }));
  if (kept.size === 0) return rmSync(folder, { recursive: true, force: true });
  const others = readdirSync(folder).filter((name) => /^[.]?asset[.]/.test(name) && !kept.has(name));
  for (const name of others) rmSync(join(folder, name), { recursive: true });
}

/**
 * Copies the code of functions: an assembly may be removed and built anew, and a rollback runs the old code.
 *
 * @returns names of all that the stacks need
 */
function keepCode(stacks: readonly StackState[], folder: string): ReadonlySet<string> {
  const kept = new Set<string>();
  const things = stacks.flatMap(({ resources, update }) => [
    ...resources.values(),
    ...(update?.before.values() ?? []),
    ...(update?.surplus ?? []),
  ]);
  for (const {
    type,
    properties: { Code: code },
    folder: { directory },
  } of things) {
    const { S3Key: key } = membersOf(code);
    if (type !== 'AWS::Lambda::Function' || typeof key !== 'string') continue;
    const asset = findAsset(key, [directory, folder]);
    if (asset === undefined) continue;
    const name = `asset.${basename(key, '.zip')}${statSync(asset).isDirectory() ? '' : '.zip'}`;
    kept.add(name);
    if (existsSync(join(folder, name))) continue;
    mkdirSync(folder, { recursive: true });
    const options = { recursive: true, mode: constants.COPYFILE_FICLONE };
    replace(join(folder, name), (draft) => cpSync(asset, draft, options));
  }
  return kept;
}

function replace(target: string, write: (draft: string) => void): void {
  const draft = join(dirname(target), `.${basename(target)}.${process.pid}`);
  try {
    write(draft);
    renameSync(draft, target);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

/**
 * Keeps other commands from working on the same stacks. The lock of a process that has died is taken over.
 *
 * @returns what ends it
 * @throws while another process holds it
 */
export function lockStateFile(file: string): () => void {
  const lock = `${realFile(file)}.lock`;
  const holder = existsSync(lock) ? jsonOrText(readFileSync(lock, 'utf8')) : undefined;
  const isOurs = isRecord(holder) && holder.host === hostname();
  if (isOurs && !isRunning(Number(holder.process))) rmSync(lock, { force: true });
  try {
    writeFileSync(lock, JSON.stringify({ process: process.pid, host: hostname() }), { flag: 'wx' });
  } catch (cause) {
    if (!existsSync(lock)) throw cause;
    const { process: id, host }: Readonly<Record<string, unknown>> = isRecord(holder) ? holder : {};
    const fix = `wait until it has ended; if it has, remove "${lock}"`;
    throw new Error(`"${file}" is in use by process ${String(id)} on ${String(host)}: ${fix}`, { cause });
  }
  const unlock = (): void => {
    process.off('exit', unlock);
    rmSync(lock, { force: true });
  };
  process.on('exit', unlock);
  return unlock;
}

function isRunning(processId: number): boolean {
  try {
    return process.kill(processId, 0);
  } catch (error) {
    // Somebody else's process.
    return isRecord(error) && error.code === 'EPERM';
  }
}

/** A link stays a link. */
function realFile(file: string): string {
  return existsSync(file) ? realpathSync(file) : resolve(file);
}

/** Another format is another name here, and a file beside state-version-2.ts that reads this one. */
const FORMAT = 'local-cloudformation/3';

export interface SavedState {
  /** Where the newest assembly is. */
  readonly folder: AssemblyFolder;
  readonly stacks: readonly StackState[];
}

/** Names of what JSON does not have. */
const MAP = 'cdk-custom-resource-kit:Map';
const SET = 'cdk-custom-resource-kit:Set';
const FOLDER = 'cdk-custom-resource-kit:AssemblyFolder';

/** @param place folder of the file: those of assemblies are written as seen from there */
export function textOfState(state: SavedState, place: string): string {
  return JSON.stringify({ format: FORMAT, ...state }, (_, value: unknown) => {
    if (value instanceof Map) return { [MAP]: [...value] };
    if (value instanceof Set) return { [SET]: [...value] };
    return value instanceof AssemblyFolder ? { [FOLDER]: relative(place, value.directory) } : value;
  });
}

/** @returns undefined if the text is none of `textOfState`, or of a newer version */
export function stateOfText(text: string, place: string): SavedState | undefined {
  // Some editors begin a file with a byte order mark.
  const state: unknown = JSON.parse(text.replace(/^\uFEFF/, ''), (_, value: unknown) => {
    if (!isRecord(value)) return value;
    if (Array.isArray(value[MAP])) return new Map(value[MAP]);
    if (Array.isArray(value[SET])) return new Set(value[SET]);
    return typeof value[FOLDER] === 'string' ? new AssemblyFolder(resolve(place, value[FOLDER])) : value;
  });
  if (isStateVersion2(state)) return readStateVersion2(state, place);
  const { format, folder, stacks } = isRecord(state) ? state : {};
  const isOurs = format === FORMAT && folder instanceof AssemblyFolder && Array.isArray(stacks);
  return isOurs ? { folder, stacks } : undefined;
}
