/** What other actors do to the service between two deployments. */
import { STRANGER } from './deployment';
import type { Environment } from './handlers';
import type { Call, Service, Thing } from './service';
import type { Meddling } from './story';
import { aCreate, aDelete, aSignedUrl } from '../../support/requests';

const STACK = 'arn:aws:cloudformation:us-east-1:123456789012:stack/Demo/00000000-0000-4000-8000-000000000001';

/** Each differs from the resource's address in one part. */
const ADDRESSES: Readonly<Record<Meddling['rival'], object>> = {
  'logical ID': { StackId: STACK, LogicalResourceId: 'User2' },
  stack: { StackId: STACK.replace('Demo', 'Demo2'), LogicalResourceId: 'User' },
  Region: { StackId: STACK.replace('us-east-1', 'eu-west-1'), LogicalResourceId: 'User' },
};

interface World {
  readonly service: Service;
  readonly current: Thing | undefined;
  readonly zone: string;
  readonly hasMark: boolean;
  /** Starts the same named handler for a rival. */
  start(): Environment;
}

export async function meddle({ kind, name, rival }: Meddling, world: World): Promise<void> {
  const { service, current, zone, hasMark, start } = world;
  const creator = `a rival with another ${rival}`;
  const send = async (build: typeof aCreate): Promise<unknown> => {
    const ResourceProperties = { zone, name, size: 'theirs' };
    const id = kind === 'deleted by a rival' && { PhysicalResourceId: name };
    const event = build({
      ResponseURL: aSignedUrl('https://s3.example'),
      ResourceProperties,
      ...ADDRESSES[rival],
      ...id,
    });
    const api = async (call: Call) => service.serve(creator, call);
    return start().invoke(event, { api, put: async () => 200, warn: () => {} });
  };

  if (kind === 'deleted by hand' && current) service.things.delete(current);
  if (kind === 'replaced by a stranger' && current) {
    service.things.delete(current);
    service.add(current, STRANGER, '');
  }
  if (kind === 'mark removed' && current) current.mark = '';
  if (kind === 'taken without a mark') service.add({ zone, name }, STRANGER, '');
  if (kind === 'taken with a mark') service.add({ zone, name }, STRANGER, 'managed by hand');
  if (kind === 'created by a rival') await send(aCreate);

  // Without a mark, a rival whose name is now another's thing would be the one that meets the exception `name-reused`.
  const mayDelete = hasMark || service.find({ zone, name })?.creator === creator;
  if (kind === 'deleted by a rival' && mayDelete) await send(aDelete);
  service.finishDeletions();
}
