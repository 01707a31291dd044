/**
 * Recognizes the failed requests that the handler's environment may explain. They break no rule.
 *
 * | FAILED in response to                          | whose reason or logged error names     | is explained by   |
 * |------------------------------------------------|----------------------------------------|-------------------|
 * | any request                                    | a missing emulator, action or package  | `findGap`         |
 * | an example's first Create                      | a missing thing or server              | `findMissing`     |
 * | its first Delete, without `observe` and `read` | a missing thing or server              | `findMissing`     |
 * | the first Create of every example              | anything                               | `NO_CREATE`       |
 * | a Create that has worked before                | an outage or a quota                   | `STOPPED`         |
 *
 * control.ts covers the other failures. Words can only withhold blame. A missing or invalid response breaks a
 * rule, whatever has caused it.
 */
import { findEmulatorGap } from './reasons';
import { findMissingPackage, listInstallCommands } from '../../lambda/runtimes/missing-packages';
import { PROCESS_PHRASES } from '../../shared/phrases';
import { Inconclusive } from '../model/rule-book';
import { Example } from '../model/subject';
import { listScalars } from '../values/shown-values';

/** What is missing, and how to supply it. */
export interface MissingPrerequisite {
  readonly problem: string;
  /** An imperative in lower case. */
  readonly remedy: string;
  /** Whether only the local environment lacks it, and AWS does not. */
  readonly isGap?: boolean;
  /** A bug of a named handler that looks the same, as a sentence with the placeholders of advice.ts. */
  readonly namedFix?: string;
}

/** Thrown for a failed request that says nothing about the handler. */
export class Blocked extends Inconclusive {
  /** @param step the request, with its response */
  constructor(
    public readonly lack: MissingPrerequisite,
    public readonly step: string,
  ) {
    super(lack.problem, lack.remedy);
  }
}

const FIND_FIX =
  'If the error only comes from looking up a thing that does not exist yet, let `find` return {nothing} for it.';

export const NO_CREATE: MissingPrerequisite = {
  problem: 'The Create fails. The test service may be missing something, or the handler may reject these examples.',
  remedy: 'supply what the error asks for, such as a running service, a variable or a property',
  namedFix: FIND_FIX,
};

export const STOPPED: MissingPrerequisite = {
  problem: 'The test service failed a request. It may have stopped, be overloaded, or have reached a quota.',
  remedy:
    'restart the test service, or let it accept about 50 Creates. If the same request fails again, look for the cause in the handler, or in what a Delete did not remove',
};

const MISSING: MissingPrerequisite = {
  problem: 'The handler did not find something that it needs, such as a table or a bucket.',
  remedy: 'create what the error names in the test service, or correct that name',
  namedFix: FIND_FIX,
};

const UNREACHABLE: MissingPrerequisite = {
  problem: 'The handler cannot connect to a server that it needs.',
  remedy: 'start that server, or correct its address',
};

/** The error codes of AWS's services, and the words of HTTP, databases and file systems. */
const NOT_FOUND =
  /no ?such|not ?found|non-?existent|does ?n[o']t ?exist|can(?:no|')t find(?! module| package)|\b404\b/i;

/** The words of Node.js, Python, libpq, botocore and HTTP for a server that is not running. */
const NOT_RUNNING =
  /ECONNREFUSED|\bENOTFOUND\b|EAI_AGAIN|connection refused|(?:could not|can't) connect|name or service not known|fetch failed/i;

/** The words of a server that is restarting or overloaded, or that names its quota. A handler rarely causes them. */
const UNAVAILABLE =
  /ECONN(?:REFUSED|RESET)|connection (?:refused|reset|terminated)|(?:could not|can't) connect|(?<![\w.,:/-])(?:429|50[234])\b(?![.:-]\w)|service ?unavailable|\bthrottl(?:ed|ing(?:Exception)?)\b|too ?many ?requests|quota.{0,20}(?:exceed|reach)|exceed.{0,20}quota/i;

/** A bug can cause these, too, such as an Update that never deletes old versions. */
const QUOTA = /quota|limit|maximum|too many|exceed/i;

const LOCAL_GAPS: readonly (readonly [string, MissingPrerequisite])[] = [
  [
    PROCESS_PHRASES.noEmulator,
    { problem: 'The handler calls AWS, and has no emulator.', remedy: 'start an emulator, and use --endpoint' },
  ],
  [
    PROCESS_PHRASES.bypassedEmulator,
    { problem: "A client ignores the emulator's address.", remedy: 'pass AWS_ENDPOINT_URL to the client' },
  ],
];

/** @returns what AWS has and the local environment lacks, if the reason shows that */
export function findGap(reason: string): MissingPrerequisite | undefined {
  const name = findMissingPackage(reason);
  if (name !== undefined) return describePackageGap(name);

  const words = findEmulatorGap(reason);
  const problem = `The emulator does not implement an action that the handler calls (${words}).`;
  const action = { problem, remedy: 'use an emulator that has this action' };
  const lack = words === undefined ? LOCAL_GAPS.find(([phrase]) => reason.includes(phrase))?.[1] : action;
  return lack && { ...lack, isGap: true };
}

function describePackageGap(name: string): MissingPrerequisite {
  const [command] = listInstallCommands([name]);
  return {
    problem: `Lambda provides ${name}, but it is not installed locally.`,
    remedy: `run ${command}`,
    isGap: true,
  };
}

export function findMissing(reason: string): MissingPrerequisite | undefined {
  if (NOT_RUNNING.test(reason)) return UNREACHABLE;
  return NOT_FOUND.test(reason) ? MISSING : undefined;
}

export function isUnavailable(reason: string): boolean {
  return UNAVAILABLE.test(reason);
}

export function isOutage(reason: string): boolean {
  return [NOT_RUNNING, UNAVAILABLE, QUOTA].some((words) => words.test(reason));
}

/** Returns the words that describe a failure of the service, whichever call has met it, and whatever a thing is named. */
export function toServiceWords(reason: string, examples: readonly Example[]): string {
  const misleading = listScalars(examples.map(({ properties }) => properties)).filter(([, value]) => isOutage(value));
  // boto3 names the call in each error.
  return misleading.reduce((rest, [, value]) => rest.replaceAll(value, ''), reason.replace(/calling the \w+/g, ''));
}

/** Whether the test service has stopped, so that no further scenario could be judged. */
export function isStop(ending: unknown): ending is Blocked {
  return ending instanceof Blocked && ending.lack === STOPPED;
}
