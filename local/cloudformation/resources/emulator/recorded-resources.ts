/**
 * Records each custom resource as an empty stack in the emulator. Without a state file, only that shows that a Create
 * may have found the thing of an earlier deployment, which its rollback must keep (`takeovers.ts`). The physical ID
 * cannot show it, because a default ID is derived from the stack's.
 *
 * An endpoint without CloudFormation has no records. It still serves a stack that has only custom resources.
 */
import { Emulator } from './emulator';
import { EmulatedResource } from './emulator-stack';
import { isChosenStandIn } from '../custom-stand-ins';
import { ResourceProvider } from '../resource-provider';

/** A stack needs a resource, and this one creates nothing. */
const PLACEHOLDER = { Type: 'AWS::CloudFormation::WaitConditionHandle', Properties: {} };

const ignore = (): undefined => undefined;

export function withRecords(real: ResourceProvider, emulator: Emulator | undefined): ResourceProvider {
  if (emulator === undefined) return real;

  return {
    updatesBackFromReplacement: real.updatesBackFromReplacement,
    update: real.update.bind(real),
    missingAttribute: real.missingAttribute.bind(real),

    async create(request) {
      const isRecorded = (await emulator.find(locateRecord(request)).catch(ignore)) !== undefined;
      const outcome = await real.create(request);
      if (isRecorded) return { ...outcome, takenOver: true };

      const record = emulator.getStack(locateRecord(request));
      const exists = outcome.ok && outcome.standIn === undefined;
      if (exists) await record.deploy(PLACEHOLDER, { PhysicalId: request.logicalId }).catch(ignore);
      return outcome;
    },

    // A Delete that fails ends the record, too. Otherwise the next rollback would skip it, and succeed.
    async delete(request) {
      const held = request.stack.resources?.get(request.logicalId) ?? request;
      const isReplaced = held.physicalId !== request.physicalId && !isChosenStandIn(held);
      if (!isReplaced) await emulator.getStack(locateRecord(request)).delete().catch(ignore);
      return real.delete(request);
    },
  };
}

/** An earlier deployment may have had an AWS resource with the same logical ID, whose stack must stay as it is. */
function locateRecord({ stack, logicalId }: EmulatedResource): EmulatedResource {
  return { stack, logicalId: `${logicalId}-custom` };
}
