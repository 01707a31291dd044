/**
 * Rows that know their owner: nothing that an application or another stack wrote is overwritten or deleted.
 */
import { ConditionalCheckFailedException, DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DeleteCommand, DynamoDBDocumentClient, GetCommand, PutCommand } from '@aws-sdk/lib-dynamodb';

const dynamodb = DynamoDBDocumentClient.from(new DynamoDBClient());

export interface Key {
  readonly tableName: string;
  readonly id: string;
}

export interface Row extends Key {
  readonly values: Readonly<Record<string, string | number | boolean>>;
}

/** Writes the row, unless somebody else has one of this id. */
export async function putRow({ tableName, id, values }: Row, owner: string): Promise<void> {
  await dynamodb
    .send(
      new PutCommand({
        TableName: tableName,
        Item: { ...values, id, managedBy: owner },
        ConditionExpression: 'attribute_not_exists(id) OR managedBy = :owner',
        ExpressionAttributeValues: { ':owner': owner },
      }),
    )
    .catch(
      ifNotOurs(`${tableName} has a row "${id}" that is not of this stack; choose another id, or delete that row`),
    );
}

export async function ownerOfRow({ tableName, id }: Key): Promise<unknown> {
  const { Item } = await dynamodb.send(new GetCommand({ TableName: tableName, Key: { id }, ConsistentRead: true }));
  return Item?.managedBy;
}

/** Deletes the row, if it is there and the owner's. */
export async function deleteRow({ tableName, id }: Key, owner: string): Promise<void> {
  await dynamodb
    .send(
      new DeleteCommand({
        TableName: tableName,
        Key: { id },
        ConditionExpression: 'managedBy = :owner',
        ExpressionAttributeValues: { ':owner': owner },
      }),
    )
    .catch(ifNotOurs());
}

/** @param message what to throw instead; without it, that is no error */
function ifNotOurs(message?: string): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof ConditionalCheckFailedException)) throw error;
    if (message !== undefined) throw new Error(message, { cause: error });
  };
}
