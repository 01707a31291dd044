/**
 * Keeps the content of each `AWS::Lambda::LayerVersion`, for the functions of all stacks.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-lambda-layerversion.html
 */
import { ResourceDeletion } from './resource-provider';
import { Layer } from '../../lambda/layers';
import { FunctionCode } from '../assembly/function-code';
import { isList, toMembers, ValueObject } from '../template/value';

export class LayerVersions {
  /** By ARN. None is removed, because a function keeps the content of a deleted version. */
  private readonly versions = new Map<string, ResourceDeletion>();
  /** The folders of their content, by object key and prefix. */
  private readonly folders = new Map<string, string | undefined>();

  constructor(private readonly code: FunctionCode) {}

  put(version: ResourceDeletion): void {
    this.versions.set(version.physicalId, version);
  }

  /** Lists the layers of a function with these properties. */
  list({ Layers: arns = [], Runtime: runtime }: ValueObject): readonly Layer[] {
    // Node.js can import any file below /opt, and Python only those of one folder. The AWS CLI's layer has thousands of
    // others, and other functions would time out while they are unpacked.
    const prefix = String(runtime).startsWith('nodejs') ? '' : 'python/';
    return (isList(arns) ? arns.map(String) : []).map((arn) => ({ folder: this.findFolder(arn, prefix) }));
  }

  private findFolder(arn: string, prefix: string): string | undefined {
    const version = this.versions.get(arn);
    if (version === undefined) return undefined;
    const objectKey = String(toMembers(version.properties.Content).S3Key);
    const key = `${objectKey} ${prefix}`;
    if (!this.folders.has(key)) this.folders.set(key, this.code.findLayer(objectKey, version.folder.directory, prefix));
    return this.folders.get(key);
  }
}
