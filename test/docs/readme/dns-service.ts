/** The service behind the manual's DNS handler, and that handler as it is printed today and was in 0.10.0. */
import { aResource } from './in-process-stack';
import { loadHandler, readSample, SAMPLES_0_10_0 } from './samples';
import type { DefinedHandler } from '../../../lambda/runtime/define/define-handler';

export const DNS_HANDLER = readSample('write/handlers.md', 'dns-record.handler.ts');
export const DNS_HANDLER_0_10_0 = readSample(SAMPLES_0_10_0, 'dns-record.handler.ts');

export const VALUE = '192.0.2.1';

interface DnsRecord {
  value: string;
  comment?: string;
}

/** It ignores letter case in a name, and a trailing dot or space. */
export class DnsService {
  readonly records = new Map<string, DnsRecord>();
  readonly findRecord = jest.fn(async (name: string) => this.records.get(fold(name)));
  readonly putRecord = jest.fn(async (name: string, record: DnsRecord) => void this.records.set(fold(name), record));
  readonly deleteRecord = jest.fn(async (name: string) => void this.records.delete(fold(name)));

  listNames(): string[] {
    return [...this.records.keys()];
  }

  /** As someone would in the console. */
  setComment(name: string, comment: string | undefined): void {
    const record = this.records.get(name);
    if (record === undefined) throw new Error(`There is no record named ${name}.`);
    record.comment = comment;
  }

  /** Each call yields other code, so a deployment with it starts new execution environments. */
  load(code: string): DefinedHandler {
    return loadHandler(code, { './dns-api': this });
  }
}

export function aRecord(properties: object, attributes?: object) {
  return { Record: aResource({ value: VALUE, ...properties }, attributes) };
}

/** Edits a sample, and throws if its page has changed so that the edit no longer applies. */
export function edit(code: string, from: string | RegExp, to: string): string {
  const edited = code.replace(from, to);
  if (edited === code) throw new Error(`The sample does not contain ${from}.`);
  return edited;
}

/** Returns the mark that a failure's reason advises. */
export function findAdvisedMark(reason: string | undefined): string | undefined {
  return /set its mark to (\S+)\./.exec(reason ?? '')?.[1];
}

function fold(name: string): string {
  return name.toLowerCase().replace(/[. ]$/, '');
}
