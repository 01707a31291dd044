/** examples/table-rows: functions run here, and the table is the engine's. */
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient, PutCommand, ScanCommand } from '@aws-sdk/lib-dynamodb';
import { PlansStack, type PlansStackProps } from '../../examples/table-rows/stack';
import { synthesize, withCloudFormation } from '../examples/support';

const FREE = { projects: 3, support: false };
const PRO = { projects: 50, support: true };
const THEIRS = { id: 'partner', projects: 7 };

const dynamodb = DynamoDBDocumentClient.from(new DynamoDBClient());

const plans = (given: PlansStackProps['plans']) => synthesize((app) => new PlansStack(app, 'Plans', { plans: given }));

test('rows are made, changed, replaced and deleted with the stack; a row of somebody else stays as it is', async () => {
  await withCloudFormation(
    plans({ free: FREE, pro: PRO }),
    { emulator: process.env.AWS_ENDPOINT_URL },
    async (cloudFormation) => {
      const {
        status,
        outputs: { TableName },
      } = await cloudFormation.deploy();
      const rows = async () => {
        const { Items = [] } = await dynamodb.send(new ScanCommand({ TableName }));
        return Object.fromEntries(Items.map(({ id, managedBy: _, ...values }) => [String(id), values]));
      };
      expect(status).toBe('CREATE_COMPLETE');
      expect(await rows()).toEqual({ free: FREE, pro: PRO });

      const more = { ...PRO, projects: 100 };
      expect(await cloudFormation.deploy('Plans', { assembly: plans({ free: FREE, pro: more }) })).toMatchObject({
        status: 'UPDATE_COMPLETE',
      });
      expect(await rows()).toEqual({ free: FREE, pro: more });

      await dynamodb.send(new PutCommand({ TableName, Item: THEIRS }));
      expect(await cloudFormation.deploy('Plans', { assembly: plans({ free: PRO, partner: PRO }) })).toMatchObject({
        status: 'UPDATE_ROLLBACK_COMPLETE',
        reason: expect.stringContaining('has a row "partner" that is not of this stack'),
      });
      expect(await rows()).toEqual({ free: FREE, pro: more, partner: { projects: 7 } });

      expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
      // The table is retained, as the CDK has it.
      expect(await rows()).toEqual({ partner: { projects: 7 } });
    },
  );
});
