/**
 * Provides `AWS::CloudFormation::WaitCondition`, which waits for signals to its handle, a presigned URL.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-waitcondition.html
 */
import { setTimeout as delay } from 'node:timers/promises';
import { LocalType } from './aws-resource';
import { ResourceRequest } from './resource-provider';
import { isRecord, tryParseJson } from '../../shared/json';
import { WAIT_PHRASES } from '../../shared/phrases';
import { PendingResponse, StoredPut } from '../../store/pending-response';
import { isCustomResource } from '../events/stack-event';
import { CREATION_CANCELLED } from '../protocol/messages';
import { Settings } from '../protocol/ports';
import { toMembers } from '../template/value';

const POLL_MS = 100;
const MS_PER_SECOND = 1000;

/** The types through which a handle can reach a local function, besides custom resources. */
const REACHES_FUNCTIONS = /^AWS::(?:Lambda::|StepFunctions::|SecretsManager::|SSM::Parameter$|CloudFormation::Stack$)/;

export interface WaitSettings extends Settings {
  /** Whether wait conditions complete at once, without signals. */
  readonly standInsOnly: boolean;
  openHandle(): Pick<PendingResponse, 'url' | 'puts'>;
}

export function createWaitConditionTypes({
  openHandle,
  longestWaitSeconds = Infinity,
  closing,
  standInsOnly,
}: WaitSettings): Readonly<Record<'handle' | 'condition', LocalType>> {
  /** The PUTs that each handle has received, by URL. */
  const sent = new Map<string, readonly StoredPut[]>();

  const newId = (): string => {
    const { url, puts } = openHandle();
    sent.set(url, puts);
    return url;
  };

  const result: LocalType['result'] = async (request) => {
    const { properties, cancelled, report } = request;
    const { Handle: handle, Timeout: timeout = 0, Count: count = 1 } = properties;
    // Without a handle, only a program on AWS can send a signal.
    if (handle === undefined || standInsOnly) return { standIn: 'The wait condition cannot receive signals locally.' };
    const senders = listRemoteSenders(request);
    if (senders.length > 0) {
      return { standIn: `Only ${senders.join(' and ')} can signal it, which does not run locally.` };
    }

    const seconds = Math.min(Number(timeout), longestWaitSeconds);
    report?.(
      `${WAIT_PHRASES.signals} ${seconds} s for ${Number(count)} signal(s). Locally, only functions can send them.`,
    );

    const signal = AbortSignal.any([closing, ...(cancelled === undefined ? [] : [cancelled])]);
    for (const end = Date.now() + seconds * MS_PER_SECOND; ; ) {
      const signals = parseSignals(sent.get(String(handle)) ?? []);
      const { size } = signals;
      if (size >= Number(count)) return { attributes: { Data: JSON.stringify(Object.fromEntries(signals)) } };

      // https://github.com/aws-samples/immersive-media-refarch/issues/7
      const message = `WaitCondition timed out. Received ${size} conditions when expecting ${Number(count)}`;
      if (Date.now() >= end) throw new Error(message);
      await delay(POLL_MS, undefined, { signal }).catch(() => {
        throw new Error(CREATION_CANCELLED);
      });
    }
  };

  return { handle: { newId }, condition: { result } };
}

/**
 * Lists the resources that receive the condition's handle, such as an EC2 instance. The list is empty if a local
 * function may receive it, too.
 */
function listRemoteSenders({ stack, dependsOn = new Set() }: ResourceRequest): readonly string[] {
  const plan = stack.update?.plan ?? stack.plan;
  const handles = [...dependsOn].filter((id) => plan?.resources.get(id)?.type.endsWith('::WaitConditionHandle'));

  // The template's source is searched, because cfn-init finds the handle in `Metadata`, which a plan leaves out.
  const sources = toMembers(toMembers(plan?.template.source).Resources);
  const receivers = [...(plan?.resources.values() ?? [])].filter(({ logicalId, type }) => {
    const json = JSON.stringify(sources[logicalId]);
    const usesHandle = handles.some((id) => json.includes(`{"Ref":"${id}"}`) || json.includes(`\${${id}}`));
    return usesHandle && type !== 'AWS::CloudFormation::WaitCondition';
  });

  const mayBeLocal = receivers.some(({ type }) => isCustomResource(type) || REACHES_FUNCTIONS.test(type));
  return mayBeLocal ? [] : receivers.map(({ logicalId }) => logicalId);
}

/**
 * @returns the data of each signal by its ID, so a repeated signal counts once
 * @throws if a signal reports a failure
 */
function parseSignals(puts: readonly StoredPut[]): ReadonlyMap<string, unknown> {
  return new Map(
    puts.map(({ body }) => {
      const signal = tryParseJson(body);
      const { Status, UniqueId, Data, Reason } = isRecord(signal) ? signal : {};
      // https://github.com/aws-samples/vpn-gateway-strongswan/issues/28
      const id = String(UniqueId);
      if (Status === 'SUCCESS') return [id, Data];
      throw new Error(`WaitCondition received failed message: '${String(Reason)}' for uniqueId: ${id}`);
    }),
  );
}
