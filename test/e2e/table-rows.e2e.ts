/** Deploys examples/table-rows. Its functions run locally, and its table is in the engine. */
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient, PutCommand, ScanCommand } from '@aws-sdk/lib-dynamodb';
import { PlansStack, type PlansStackProps } from '../../examples/table-rows/stack';
import { synthesize, withCloudFormation } from '../examples/support';

const FREE = { projects: 3, support: false };
const PRO = { projects: 50, support: true };
const THEIRS = { id: 'partner', projects: 7 };

const dynamodb = DynamoDBDocumentClient.from(new DynamoDBClient());

const plans = (given: PlansStackProps['plans']) => synthesize((app) => new PlansStack(app, 'Plans', { plans: given }));

test('rows are created, updated, replaced and deleted with the stack, and a row with another owner is untouched', async () => {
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
        reason: expect.stringContaining('"partner"'),
      });
      expect(await rows()).toEqual({ free: FREE, pro: more, partner: { projects: 7 } });

      expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
      // The table is retained, which is the CDK's default.
      expect(await rows()).toEqual({ partner: { projects: 7 } });
    },
  );
});
