/**
 * `AWS::CloudFormation::WaitCondition`: waits until enough signals were sent to its handle, a pre-signed URL.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-waitcondition.html
 */
import { setTimeout as delay } from 'node:timers/promises';
import { LocalType } from './aws-resource';
import { isRecord, jsonOrText } from '../../json';
import { PendingResponse, StoredPut } from '../../store/pending-response';
import { Settings } from '../protocol/ports';
import { CREATION_CANCELLED } from '../protocol/texts';

const LOOK_MS = 100;
const MS_PER_SECOND = 1000;

export interface WaitSettings extends Settings {
  /** Whether nothing is waited for. */
  readonly standInsOnly: boolean;
  openHandle(): Pick<PendingResponse, 'url' | 'puts'>;
}

export function waitConditions({
  openHandle,
  longestWaitSeconds = Infinity,
  closing,
  standInsOnly,
}: WaitSettings): Readonly<Record<'handle' | 'condition', LocalType>> {
  /** What was sent to each handle, by URL. */
  const sent = new Map<string, readonly StoredPut[]>();
  const newId = (): string => {
    const { url, puts } = openHandle();
    sent.set(url, puts);
    return url;
  };
  const result: LocalType['result'] = async ({ properties, cancelled, tell }) => {
    const { Handle: handle, Timeout: timeout = 0, Count: count = 1 } = properties;
    // Without a handle, only a program in AWS can signal.
    if (handle === undefined || standInsOnly) return { standIn: 'nobody signals here' };
    const seconds = Math.min(Number(timeout), longestWaitSeconds);
    tell?.(`only functions can signal here; signals needed within ${seconds} s: ${Number(count)}`);
    const signal = AbortSignal.any([closing, ...(cancelled === undefined ? [] : [cancelled])]);
    for (const end = Date.now() + seconds * MS_PER_SECOND; ; ) {
      const signals = signalsIn(sent.get(String(handle)) ?? []);
      const { size } = signals;
      if (size >= Number(count)) return { attributes: { Data: JSON.stringify(Object.fromEntries(signals)) } };
      // https://github.com/aws-samples/immersive-media-refarch/issues/7
      const text = `WaitCondition timed out. Received ${size} conditions when expecting ${Number(count)}`;
      if (Date.now() >= end) throw new Error(text);
      await delay(LOOK_MS, undefined, { signal }).catch(() => {
        throw new Error(CREATION_CANCELLED);
      });
    }
  };
  return { handle: { newId }, condition: { result } };
}

/** @returns the signals' data by id: one that comes again counts once @throws for one that tells a failure */
function signalsIn(puts: readonly StoredPut[]): ReadonlyMap<string, unknown> {
  return new Map(
    puts.map(({ body }) => {
      const signal = jsonOrText(body);
      const { Status, UniqueId, Data, Reason } = isRecord(signal) ? signal : {};
      // https://github.com/aws-samples/vpn-gateway-strongswan/issues/28
      const id = String(UniqueId);
      if (Status === 'SUCCESS') return [id, Data];
      throw new Error(`WaitCondition received failed message: '${String(Reason)}' for uniqueId: ${id}`);
    }),
  );
}
