/**
 * Keeps the content of each `AWS::Lambda::LayerVersion`, for the functions of all stacks.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-lambda-layerversion.html
 */
import { ResourceDeletion } from './resource-provider';
import { Layer } from '../../lambda/layers';
import { FunctionCode } from '../assembly/function-code';
import { isList, toMembers, Value } from '../template/value';

export class LayerVersions {
  /** By ARN. None is removed, because a function keeps the content of a deleted version. */
  private readonly versions = new Map<string, ResourceDeletion>();
  private readonly resolved = new Map<string, Layer>();

  constructor(private readonly code: FunctionCode) {}

  put(version: ResourceDeletion): void {
    this.versions.set(version.physicalId, version);
    this.resolved.delete(version.physicalId);
  }

  /** @param arns a function's `Layers` */
  resolve(arns: Value = []): readonly Layer[] {
    return (isList(arns) ? arns.map(String) : []).map((arn) => {
      const layer = this.resolved.get(arn) ?? { arn, folder: this.unpack(arn) };
      this.resolved.set(arn, layer);
      return layer;
    });
  }

  private unpack(arn: string): string | undefined {
    const version = this.versions.get(arn);
    if (version === undefined) return undefined;
    const { Content: content } = version.properties;
    const { directory } = version.folder;
    const isAsset = this.code.findFile(String(toMembers(content).S3Key), directory) !== undefined;
    return isAsset ? this.code.folder(content, directory, '') : undefined;
  }
}
