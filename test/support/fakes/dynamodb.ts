/** A fake of DynamoDB's calls for single items, in tables whose key is `id`. */
import { HttpService, type ServiceRequest, type ServiceResponse } from './http-service';
import { toRecord } from '../../../lambda/shared/values';

type Item = Readonly<Record<string, unknown>>;

export class DynamoDb extends HttpService {
  /** By `<table>/<id>`. */
  readonly items = new Map<string, Item>();

  protected respond({ headers, body }: ServiceRequest): ServiceResponse {
    const given = toRecord(body.Item ?? body.Key);
    const key = `${body.TableName}/${toRecord(given.id).S}`;
    const item = this.items.get(key);
    const action = String(headers['x-amz-target']).split('.')[1];
    if (action === 'CreateTable') return { status: 200, body: {} };
    // An application adds attributes that the handler does not need.
    if (action === 'GetItem') return { status: 200, body: { Item: item && { ...item, lastLogin: { NULL: true } } } };
    if (action === 'PutItem') this.items.set(key, given);
    else this.items.delete(key);
    return { status: 200, body: {} };
  }
}
