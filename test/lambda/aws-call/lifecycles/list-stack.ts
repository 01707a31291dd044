/** A stack with several `AwsCall`s, whose requests it sends one after the other. */
import { isDeepStrictEqual } from 'node:util';
import { HOST, type Shape } from './shapes';
import { CLEANUP, cloudFormation, Provider, ROLLBACK_CLEANUP, toLogicalId, type Resource, type Result } from './stack';
import { renderProperties } from './templates';
import { toRecord } from '../../../../lambda/shared/values';

export interface Readings {
  readonly isCold: boolean;
  /** Which ID a replaced resource has in the stack's list during a cleanup. AWS does not document that. */
  readonly listedId: 'remaining' | 'leaving';
  /** CloudFormation deletes independent resources in any order. */
  readonly deletesBackwards: boolean;
  /** Whether the template has the host and the region of `onDelete` as attributes, which `identity` lacks. */
  readonly hasAttributes: boolean;
}

export class ListStack {
  private resources: readonly Resource[] = [];
  private readonly provider: Provider;

  constructor(private readonly readings: Readings) {
    this.provider = new Provider(readings.isCold);
  }

  get shapes(): readonly Shape[] {
    return this.resources.map(({ shape }) => shape);
  }

  /** Follows docs/operate/rollbacks.md, as `SmallStack` does. */
  async deploy(shapes: readonly Shape[], siblingFails = false): Promise<Result> {
    cloudFormation.status = 'UPDATE_IN_PROGRESS';
    const sent: Resource[] = [];
    for (const shape of shapes) {
      const current = findResource(this.resources, { shape });
      const properties = renderProperties(shape, 'AwsCall');
      const wanted = { shape, construct: 'AwsCall', properties, id: current?.id ?? '' } as const;
      const isUnchanged = isDeepStrictEqual(current?.properties, properties);
      const response = isUnchanged
        ? undefined
        : await this.provider.send(current ? 'Update' : 'Create', wanted, current);
      sent.push({ ...wanted, id: response?.PhysicalResourceId ?? wanted.id });
      if (response?.Status === 'FAILED') return { reason: response.Reason, ...(await this.rollBack(sent)) };
    }
    if (siblingFails) return this.rollBack(sent);
    await this.cleanUp(CLEANUP, sent, this.resources);
    return { status: 'deployed' };
  }

  async destroy(): Promise<Result> {
    cloudFormation.status = 'DELETE_IN_PROGRESS';
    const [reason] = await this.deleteAll(this.resources);
    return reason === undefined ? { status: 'deployed' } : { status: 'stuck', reason };
  }

  private async rollBack(sent: readonly Resource[]): Promise<Result> {
    cloudFormation.status = 'UPDATE_ROLLBACK_IN_PROGRESS';
    const restored: Resource[] = [];
    for (const original of this.resources) {
      const failed = findResource(sent, original);
      const isEdited = failed?.id === original.id && !isDeepStrictEqual(failed.properties, original.properties);
      const response = isEdited ? await this.provider.send('Update', original, failed) : undefined;
      if (response?.Status === 'FAILED') return { status: 'stuck', reason: response.Reason };
      restored.push({ ...original, id: response?.PhysicalResourceId ?? original.id });
    }
    await this.cleanUp(ROLLBACK_CLEANUP, restored, sent);
    return { status: 'rolled back' };
  }

  /** A Delete that fails here does not fail the stack. */
  private async cleanUp(status: string, remaining: readonly Resource[], others: readonly Resource[]): Promise<void> {
    const leaving = others.filter((one) => findResource(remaining, one)?.id !== one.id);
    // Of two entries with one logical ID, the last counts.
    const all = this.readings.listedId === 'remaining' ? [...leaving, ...remaining] : [...remaining, ...leaving];
    const listed = [...new Map(all.map((one) => [toLogicalId(one), one])).values()];
    const template = this.readings.hasAttributes ? remaining.map(withAttributes) : remaining;
    Object.assign(cloudFormation, { status, template, listed });
    this.resources = remaining;
    await this.deleteAll(leaving);
  }

  /** @returns the reasons of the Deletes that have failed */
  private async deleteAll(resources: readonly Resource[]): Promise<string[]> {
    const reasons: string[] = [];
    for (const resource of this.readings.deletesBackwards ? [...resources].reverse() : resources) {
      const { Status, Reason = '' } = await this.provider.send('Delete', resource);
      if (Status === 'FAILED') reasons.push(Reason);
    }
    return reasons;
  }
}

function withAttributes(resource: Resource): Resource {
  const attribute = { 'Fn::GetAtt': ['Host', 'Name'] };
  const toExpression = (name: string, value: unknown): unknown => {
    if (name === 'region' || value === HOST) return attribute;
    const [before, after] = typeof value === 'string' ? value.split(HOST) : [];
    return after === undefined ? value : { 'Fn::Join': ['', [before, attribute, after]] };
  };
  const remove = toRecord(JSON.parse(JSON.stringify(resource.properties.delete), toExpression));
  return { ...resource, properties: { ...resource.properties, delete: remove } };
}

function findResource(resources: readonly Resource[], wanted: Pick<Resource, 'shape'>): Resource | undefined {
  return resources.find((one) => toLogicalId(one) === toLogicalId(wanted));
}
