/** A fake of DynamoDB's calls for items, in tables whose key is `id`. */
import { HttpService, type ServiceRequest, type ServiceResponse } from './http-service';
import { toRecord } from '../../../lambda/shared/values';

type Item = Readonly<Record<string, unknown>>;

export class DynamoDb extends HttpService {
  /** By `<table>/<id>`. */
  readonly items = new Map<string, Item>();

  /** The body of each `BatchWriteItem`. */
  readonly batches: ServiceRequest['body'][] = [];

  /** How many items of the next batch are processed. */
  chooseCapacity = (): number => Infinity;

  protected respond({ headers, body }: ServiceRequest): ServiceResponse {
    const given = toRecord(body.Item ?? body.Key);
    const key = `${body.TableName}/${toRecord(given.id).S}`;
    const item = this.items.get(key);
    const action = String(headers['x-amz-target']).split('.')[1];
    if (action === 'BatchWriteItem') return this.writeBatch(body);
    if (action === 'CreateTable') return { status: 200, body: {} };
    // An application adds attributes that the handler does not need.
    if (action === 'GetItem') return { status: 200, body: { Item: item && { ...item, lastLogin: { NULL: true } } } };
    if (action === 'PutItem') this.items.set(key, given);
    else this.items.delete(key);
    return { status: 200, body: {} };
  }

  /**
   * Returns the items beyond its capacity, or an error if it has processed none.
   *
   * https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_BatchWriteItem.html
   */
  private writeBatch(body: ServiceRequest['body']): ServiceResponse {
    this.batches.push(body);
    let capacity = this.chooseCapacity();
    if (capacity === 0) return { status: 400, body: { __type: 'ProvisionedThroughputExceededException' } };

    const UnprocessedItems: Record<string, unknown[]> = {};
    for (const [table, requests] of Object.entries(toRecord(body.RequestItems))) {
      for (const request of [requests].flat()) {
        const { PutRequest, DeleteRequest } = toRecord(request);
        const given = toRecord(toRecord(PutRequest).Item ?? toRecord(DeleteRequest).Key);
        const key = `${table}/${toRecord(given.id).S}`;
        if ((capacity -= 1) < 0) (UnprocessedItems[table] ??= []).push(request);
        else if (PutRequest) this.items.set(key, given);
        else this.items.delete(key);
      }
    }
    return { status: 200, body: { UnprocessedItems } };
  }
}
