/**
 * Detaches and deletes managed policies in a deletion. moto keeps a policy whose stack is deleted, and detaches none,
 * so it then rejects the deletion of the role.
 *
 * https://docs.aws.amazon.com/IAM/latest/APIReference/API_DeletePolicy.html,
 * https://docs.aws.amazon.com/IAM/latest/APIReference/API_DeleteRole.html
 */
import type { ValueObject } from '../../template/value';

const API_VERSION = '2010-05-08';

/** What a managed policy can be attached to. */
const ENTITIES = ['Role', 'User', 'Group'] as const;

export interface IamThing {
  readonly type?: string;
  readonly physicalId: string;
  readonly properties?: ValueObject;
  readonly report?: (message: string) => void;
}

type Parameters = Readonly<Record<string, string>>;

/**
 * @param callIam returns the body of the response, even if it is an error
 * @param deleteStack deletes the emulator's stack that has the thing
 */
export async function deleteWithManagedPolicies(
  { type, physicalId, properties, report }: IamThing,
  callIam: (parameters: Parameters) => Promise<string>,
  deleteStack: () => Promise<void>,
): Promise<void> {
  const call = async (Action: string, parameters: Parameters) =>
    callIam({ Action, Version: API_VERSION, ...parameters });
  const detach = async (entity: string, name: string, PolicyArn: string) =>
    call(`Detach${entity}Policy`, { [`${entity}Name`]: name, PolicyArn });

  if (type === 'AWS::IAM::ManagedPolicy') {
    const holders = await call('ListEntitiesForPolicy', { PolicyArn: physicalId });
    for (const entity of ENTITIES) {
      for (const name of listValues(holders, `${entity}Name`)) await detach(entity, name, physicalId);
    }

    await deleteStack();
    // Other emulators have deleted it by now, and reject this.
    await call('DeletePolicy', { PolicyArn: physicalId });
    return;
  }

  const entity = ENTITIES.find((candidate) => type === `AWS::IAM::${candidate}`);
  if (entity !== undefined) {
    const attached = await call(`ListAttached${entity}Policies`, { [`${entity}Name`]: physicalId });
    for (const arn of listValues(attached, 'PolicyArn')) {
      await detach(entity, physicalId, arn);
      // https://github.com/serverless/serverless/issues/4141
      if ([properties?.ManagedPolicyArns].flat().includes(arn)) continue;
      report?.(`${arn} was attached outside the template. On AWS, that can fail this Delete, so detach it first.`);
    }
  }

  await deleteStack();
}

/** IAM's names have no character that XML escapes. */
function listValues(xml: string, element: string): readonly string[] {
  return xml.match(new RegExp(`(?<=<${element}>)[^<]+`, 'g')) ?? [];
}
