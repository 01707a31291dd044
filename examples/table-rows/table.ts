/** Every row has an ownership mark, so rows from an application or another stack are never overwritten or deleted. */
import { isDeepStrictEqual } from 'node:util';
import { ConditionalCheckFailedException, DynamoDBClient, ResourceNotFoundException } from '@aws-sdk/client-dynamodb';
import { DeleteCommand, DynamoDBDocumentClient, PutCommand, ScanCommand } from '@aws-sdk/lib-dynamodb';
import type { Row } from './rows';
import type { ResourceRequest } from 'cdk-custom-resource-kit/runtime';

// By default, a number that JavaScript cannot hold would fail the scan, even in another owner's row.
const dynamodb = DynamoDBDocumentClient.from(new DynamoDBClient(), { unmarshallOptions: { wrapNumbers: Number } });

/** BatchWriteItem takes no conditions, so each row needs its own call. */
const PARALLEL_CALLS = 25;

type Item = Readonly<Record<string, unknown>>;

/** What a table holds. */
export interface Found {
  /** This resource's rows, by their IDs. */
  readonly ours: ReadonlyMap<string, Item>;
  /** The IDs of the wanted rows that have another owner. */
  readonly taken: readonly string[];
}

export class Table {
  constructor(
    private readonly name: string,
    private readonly request: Pick<ResourceRequest, 'owner' | 'owns' | 'signal' | 'retryWhileDenied'>,
  ) {}

  /** Reads the whole table. Returns undefined if it does not exist. */
  async scan(wanted?: ReadonlyMap<string, Row>): Promise<Found | undefined> {
    const ours = new Map<string, Item>();
    const taken: string[] = [];
    let start: Item | undefined;
    try {
      do {
        const command = new ScanCommand({ TableName: this.name, ConsistentRead: true, ExclusiveStartKey: start });
        const page = await this.call((options) => dynamodb.send(command, options));
        for (const item of page.Items ?? []) {
          if (this.request.owns(item.managedBy)) ours.set(item.id, item);
          else if (wanted?.has(item.id)) taken.push(item.id);
        }
        start = page.LastEvaluatedKey;
      } while (start !== undefined);
    } catch (error) {
      if (error instanceof ResourceNotFoundException) return undefined;
      throw error;
    }
    return { ours, taken };
  }

  /** Writes the rows that are new or differ. Throws if another owner has written one of them since the scan. */
  async put(rows: Iterable<Row>, { ours }: Found): Promise<void> {
    const { owner } = this.request;
    const items = [...rows].map((row) => ({ ...row, managedBy: owner }));
    const changed = items.filter((item) => !isDeepStrictEqual(item, ours.get(item.id)));
    await runInBatches(changed, async (item) => {
      const command = new PutCommand({
        TableName: this.name,
        Item: item,
        // `owns` also accepts the mark of an earlier stack with the same name, so the one from the scan may differ.
        ConditionExpression: 'attribute_not_exists(id) OR managedBy = :owner OR managedBy = :found',
        ExpressionAttributeValues: { ':owner': owner, ':found': ours.get(item.id)?.managedBy ?? owner },
      });
      await this.call((options) => dynamodb.send(command, options)).catch((error: unknown) => {
        throw new Error(`Cannot write the row "${item.id}" to ${this.name}. ${String(error)}`, { cause: error });
      });
    });
  }

  /** Deletes rows from a scan, unless their mark has changed since. */
  async delete(items: readonly Item[]): Promise<void> {
    await runInBatches(items, async ({ id, managedBy }) => {
      const command = new DeleteCommand({
        TableName: this.name,
        Key: { id },
        ConditionExpression: 'managedBy = :found',
        ExpressionAttributeValues: { ':found': managedBy },
      });
      await this.call((options) => dynamodb.send(command, options)).catch((error: unknown) => {
        if (!(error instanceof ConditionalCheckFailedException)) throw error;
      });
    });
  }

  private async call<T>(send: (options: { readonly abortSignal: AbortSignal }) => Promise<T>): Promise<T> {
    return this.request.retryWhileDenied(() => send({ abortSignal: this.request.signal }));
  }
}

/** Throws only after the whole batch has ended, because a late write could overtake the rollback. */
async function runInBatches<T>(items: readonly T[], run: (item: T) => Promise<void>): Promise<void> {
  for (let start = 0; start < items.length; start += PARALLEL_CALLS) {
    const results = await Promise.allSettled(items.slice(start, start + PARALLEL_CALLS).map(run));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }
}
