/** Checks calls against the AWS SDK, where the app's project has the client of the service. */
import { createRequire } from 'module';
import * as path from 'path';
import { Token } from 'aws-cdk-lib';
import { describeNonList } from './list-check';
import { tryResolve } from '../../packaging/node/esbuild';
import { isIntrinsic } from '../../private/secrets';
import { REFERENCE, SentCreate, SentRead } from '../../wire/aws-call';
import { ServicePackage } from '../model/service-package';

/** Returns a sentence for each problem, or none if the client is not installed. */
export function checkWithInstalledSdk(call: SentCreate & SentRead): string[] {
  const service = findInstalledService(call.service);
  if (service === undefined) return [];
  const problems = service.check(call, isUnresolved);
  return problems.length > 0 || call.waiter === undefined ? problems : checkWaiter(service, call);
}

/** Whether the model confirms that the response of a call can have the field. */
export function isKnownField({ service, action }: SentCreate, responsePath: string): boolean {
  const installed = findInstalledService(service);
  if (installed === undefined || installed.lacksSchema(action)) return false;
  return installed.check({ service, action, outputPaths: [responsePath] }, isUnresolved).length === 0;
}

/** Returns the cause and the fix, if the model shows that a field cannot be a list of strings. */
export function checkListOutput({ service, action }: SentCreate, responsePath: string): string | undefined {
  const installed = findInstalledService(service);
  return installed && describeNonList(responsePath, (field) => installed.findField(action, field));
}

export function isListField({ service, action }: SentCreate, responsePath: string): boolean {
  return findInstalledService(service)?.findField(action, responsePath).type === 'list';
}

function findInstalledService(name: string): ServicePackage | undefined {
  const from = path.join(process.cwd(), 'package.json');
  const file = tryResolve(from, `@aws-sdk/client-${name}`);
  return file === undefined ? undefined : new ServicePackage(name, createRequire(from)(file));
}

function isUnresolved(value: unknown): boolean {
  if (Token.isUnresolved(value) || isIntrinsic(value)) return true;
  return typeof value === 'string' && value.search(REFERENCE) >= 0;
}

/** The function's permission follows from `action`, so it must be the operation that the waiter polls. */
function checkWaiter(service: ServicePackage, { action, waiter = '' }: SentRead): string[] {
  // A waiter sends its first command before it waits for anything.
  const commands: unknown[] = [];
  const send = async (sent: object): Promise<object> => {
    commands.push(sent.constructor);
    return {};
  };

  const options = { client: { send }, maxWaitTime: 3600, abortSignal: AbortSignal.abort() };
  service
    .findWaiter(waiter)?.(options, {})
    .catch(() => {});

  const [polled] = commands;
  if (typeof polled !== 'function' || polled === service.findCommand(action)) return [];
  return [`action must be ${polled.name.replace(/Command$/, '')}, which the waiter ${waiter} polls.`];
}
