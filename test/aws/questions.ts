/**
 * Questions that AWS's documentation does not answer. `ask` deploys a stack, and reads from its events what AWS did.
 */
import { isDeepStrictEqual } from 'node:util';
import { PutBucketPolicyCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import { CLEANUP_QUESTIONS } from './cleanup-questions';
import { EXPRESS_QUESTIONS } from './express-questions';
import { filler, type ProbeStack } from './probe';
import { type Answer, GAPS, type Question } from './question';
import { RENAME_QUESTIONS } from './rename-questions';
import { ROLLBACK_QUESTIONS } from './rollback-questions';
import { RUNTIME_QUESTIONS } from './runtime-questions';
import { SERVICE_QUESTIONS } from './service-questions';
import { TASK_QUESTIONS } from './task-questions';
import { DEFAULT_VARIANTS } from '../../local/cloudformation/protocol/variants';

/** The limit according to a second-hand report: docs/internals/open-assumptions.md#a-longer-servicetimeout. */
const LONG_TIMEOUT_SECONDS = 14_400;

/** `Expires` shows only the time that remains when the request arrives. */
const DELIVERY_SECONDS = 60;

export const QUESTIONS: readonly Question[] = [
  ...ROLLBACK_QUESTIONS,
  ...CLEANUP_QUESTIONS,
  ...EXPRESS_QUESTIONS,
  ...TASK_QUESTIONS,
  ...RENAME_QUESTIONS,
  ...RUNTIME_QUESTIONS,
  ...SERVICE_QUESTIONS,
  {
    id: 'requestsInFlight',
    question: 'Another resource fails while a Create is in progress. Does CloudFormation wait for its response?',
    readings: { cancel: 'no: its Delete has a generated ID', wait: 'yes: its Delete has the ID of the response' },
    refutedBy: [],
    local: DEFAULT_VARIANTS.requestsInFlight,
    emulatorLacks: GAPS.concurrency,
    ask: async (stack) => {
      await stack.deploy({ Slow: { Id: 'created', Seconds: '20' }, Other: { Fails: 'Create', Seconds: '5' } });
      const events = await stack.events();
      const summaries = events.map((event) => `${event.LogicalResourceId} ${event.ResourceStatus}`);
      const at = (summary: string) => summaries.indexOf(summary);
      const id = events[at('Slow DELETE_IN_PROGRESS')]?.PhysicalResourceId;
      const done = at('Slow CREATE_COMPLETE');
      const isOneByOne = done >= 0 && done < at('Other CREATE_FAILED');
      if (isOneByOne || id === undefined) return { did: 'created one after the other, or sent no Delete' };
      return { did: `sent a Delete for "${id}"`, reading: id === 'created' ? 'wait' : 'cancel' };
    },
  },
  {
    id: 'retriedRequestId',
    question: 'Does a retried deployment repeat the RequestId of the one that failed?',
    readings: { repeated: 'yes', new: 'no' },
    refutedBy: [],
    local: 'new',
    emulatorLacks: GAPS.retries,
    ask: async (stack) => {
      await stack.deploy({ Thing: { KeepsId: 'yes' } });
      const failing = { Thing: { KeepsId: 'yes', Fails: 'Update' } } as const;
      for (const rollback of [true, true, false, false]) await stack.deploy(failing, { rollback });
      const reasons = (await stack.events()).map(({ ResourceStatusReason = '' }) => ResourceStatusReason);
      const ids = reasons.flatMap((reason) => reason.match(/(?<="RequestId":")[^"]+/) ?? []);
      const distinct = new Set(ids).size;
      const did = `sent ${ids.length} failing requests with ${distinct} IDs`;
      return ids.length === 4 ? { did, reading: distinct < 4 ? 'repeated' : 'new' } : { did };
    },
  },
  {
    id: 'conditionalResponse',
    question: 'Does a ResponseURL obey `If-None-Match: *`?',
    readings: { obeyed: 'yes', ignored: 'no: it accepts a second response', rejected: 'no: it accepts no response' },
    // The responder then responds without the condition.
    refutedBy: [],
    local: 'obeyed',
    ask: async (stack) => {
      const {
        did,
        statuses: [first = 0, second = 0],
      } = await respondThreeTimes(stack);
      return { did, reading: first >= 300 ? 'rejected' : second >= 300 ? 'obeyed' : 'ignored' };
    },
  },
  {
    id: 'oldResponse',
    question: 'Is a response still stored 10 seconds after it was sent?',
    readings: { stored: 'yes', gone: 'no', moot: 'it does not matter, because the condition has no effect' },
    refutedBy: [],
    local: 'stored',
    ask: async (stack) => {
      const {
        did,
        statuses: [, second, third],
      } = await respondThreeTimes(stack);
      return { did, reading: second !== 412 ? 'moot' : third === 412 ? 'stored' : 'gone' };
    },
  },
  {
    id: 'longServiceTimeout',
    question: 'May ServiceTimeout be 14,400 seconds, and how long does the ResponseURL then live?',
    readings: { rejected: 'no', expires: 'yes, but the URL expires earlier', lasts: 'yes, and the URL lives as long' },
    // The library allows only 3,600 seconds.
    refutedBy: [],
    local: 'rejected',
    emulatorLacks: GAPS.signatures,
    ask: probeLongTimeout,
  },
  {
    id: 'latestAlias',
    question: 'May an alias that points to $LATEST be a ServiceToken?',
    readings: { accepted: 'yes', rejected: 'no' },
    refutedBy: ['rejected'],
    local: 'accepted',
    ask: async (stack) => {
      const { StackStatus } = await stack.deploy({ Thing: { ServiceToken: { Ref: 'Alias' } } });
      if (StackStatus === 'CREATE_COMPLETE') return { did: 'created the resource', reading: 'accepted' };
      const did = await stack.firstFailure();
      // The failure of another resource, such as the role, says nothing about the alias.
      return { did, reading: /^(?:Alias|Thing):/.test(did) ? 'rejected' : undefined };
    },
  },
  {
    id: 'emptyValues',
    question: 'Do `[]`, `{}` and an empty string arrive?',
    readings: { kept: 'as they are', changed: 'not all of them' },
    refutedBy: ['changed'],
    local: 'kept',
    ask: async (stack) => {
      const sent = { list: [], map: {}, text: '' };
      const { Value: arrived } = await stack.probe({ Value: sent });
      // CloudFormation does not keep the order of keys.
      return { did: `sent ${JSON.stringify(arrived)}`, reading: isDeepStrictEqual(arrived, sent) ? 'kept' : 'changed' };
    },
  },
  {
    id: 'noEchoOutputs',
    question: "Does NoEcho mask an attribute in the stack's Outputs?",
    readings: { shown: 'no', masked: 'yes' },
    // Synthesis keeps declared secrets out of them either way.
    refutedBy: [],
    local: 'shown',
    ask: async (stack) => {
      const { Outputs = [] } = await stack.deploy({ Thing: { NoEcho: 'yes', Value: 'no-real-secret' } });
      const value = Outputs[0]?.OutputValue;
      if (value === undefined) return { did: await stack.firstFailure() };
      if (value.includes('no-real-secret')) return { did: 'showed the value', reading: 'shown' };
      return { did: `showed "${value}"`, reading: /^\*+$/.test(value) ? 'masked' : undefined };
    },
  },
  {
    id: 'policyWildcard',
    question: 'What does one "?" of a policy stand for in a key such as 𠮷?',
    readings: { character: 'a character', unit: 'a UTF-16 unit', byte: 'a byte of UTF-8' },
    refutedBy: [],
    emulatorLacks: GAPS.policies,
    ask: probeWildcard,
  },
  {
    id: 'largeRecord',
    question: 'Does the record of a failed invocation hold a request of 300 KB?',
    readings: { whole: 'yes', cut: 'no' },
    // The quotas count on 256 KB.
    refutedBy: [],
    local: 'cut',
    emulatorLacks: GAPS.destinations,
    ask: async (stack) => {
      const Large = { Throws: 'yes', Filler: filler(300), DependsOn: 'Small' };
      await stack.deploy({ Small: { Throws: 'yes' }, Large });
      if (await stack.hasCreated('Large')) return { did: 'sent the request', reading: 'whole' };
      const did = await stack.firstFailure();
      if (!(await stack.hasCreated('Small'))) return { did: `called no destination at all: ${did}` };
      return { did, reading: 'cut' };
    },
  },
  {
    id: 'largestRequest',
    question: 'How large may a request be?',
    readings: { mb1: '1 MB', less: 'less, but 250 KB arrive' },
    // Synthesis accepts properties of 511 KB, which an Update carries twice.
    refutedBy: ['less'],
    ask: async (stack) => {
      const Large = { Filler: filler(1000), DependsOn: 'Small' };
      await stack.deploy({ Small: { Filler: filler(250) }, Large });
      if (await stack.hasCreated('Large')) return { did: 'sent 1,000 KB', reading: 'mb1' };
      const did = await stack.firstFailure();
      return (await stack.hasCreated('Small')) ? { did, reading: 'less' } : { did };
    },
  },
];

/** Responds with three conditional PUTs, the last after 10 seconds. The next request reports S3's statuses. */
async function respondThreeTimes(stack: ProbeStack) {
  await stack.deploy({ Thing: { Again: '0 10' } });
  await stack.account.wait(12);
  const { statuses } = await stack.probe({ Id: 'next' });
  if (statuses.length < 3) {
    throw new Error('Lambda ran the second request in another execution environment. Try again.');
  }
  return { did: `replied ${statuses.join(', ')}`, statuses };
}

async function probeLongTimeout(stack: ProbeStack): Promise<Answer> {
  // A function that cannot respond would block the stack for four hours, which is longer than the cleanup waits.
  await stack.deploy({ Short: {} });
  if (!(await stack.hasCreated('Short'))) return { did: await stack.firstFailure() };

  try {
    const { urlSeconds } = await stack.probe({ ServiceTimeout: String(LONG_TIMEOUT_SECONDS) });
    if (urlSeconds === undefined) return { did: 'accepted it, and sent a URL without an expiry' };

    const lasts = urlSeconds >= LONG_TIMEOUT_SECONDS - DELIVERY_SECONDS;
    return { did: `accepted it, and sent a URL for ${urlSeconds} seconds`, reading: lasts ? 'lasts' : 'expires' };
  } catch (error) {
    // The resource may fail, or CloudFormation may reject the template before it deploys anything.
    const did = String(error);
    return { did, reading: /\bServiceTimeout|validation/i.test(did) ? 'rejected' : undefined };
  }
}

/** Denies the keys that match one, two and four "?". 𠮷 is one character, two UTF-16 units and four bytes. */
async function probeWildcard({ account, run: Bucket }: ProbeStack): Promise<Answer> {
  const patterns = Object.entries({ character: '?', unit: '??', byte: '????' });
  const Resource = patterns.map(([reading, pattern]) => `arn:aws:s3:::${Bucket}/${reading}/${pattern}`);
  const Statement = [{ Effect: 'Deny', Principal: '*', Action: 's3:PutObject', Resource }];
  const Policy = JSON.stringify({ Version: '2012-10-17', Statement });
  await account.s3.send(new PutBucketPolicyCommand({ Bucket, Policy }));

  const isDenied = async (Key: string) => {
    const put = account.s3.send(new PutObjectCommand({ Bucket, Key, Body: 'x' }));
    const error: unknown = await put.then(
      () => undefined,
      (reason) => reason,
    );
    return error instanceof Error && error.name === 'AccessDenied';
  };
  // A policy takes a few seconds to take effect.
  for (let tries = 0; tries < 30; tries++) {
    for (const [reading, pattern] of patterns) {
      if (await isDenied(`${reading}/𠮷`)) return { did: `matched it with "${pattern}"`, reading };
    }
    await account.wait(account.isEmulator ? 0 : 1);
  }
  return { did: 'matched it with no pattern' };
}
