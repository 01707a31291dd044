/**
 * Warns of a `BucketDeployment` that would delete the objects of this library's constructs. By default it runs
 * `aws s3 sync --delete`, which removes every object under its prefix that it has not uploaded itself.
 *
 * @see https://docs.aws.amazon.com/cdk/api/v2/docs/aws-cdk-lib.aws_s3_deployment-readme.html#prune
 */
import { CfnResource, Stage } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { IConstruct } from 'constructs';
import { isPlain } from '../../contract/values';
import { resolveKeepingReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';

interface Deployment {
  readonly path: string;
  /** The JSON of the bucket's name, which is the same in every stack. */
  readonly bucket: string;
  prunes(key: string): boolean;
}

const deployments = new WeakMap<IConstruct, readonly Deployment[]>();

/** Runs as a validation, because the deployment may be in a stack whose aspects run after those of this construct. */
export function warnOfPruning(construct: IConstruct, bucket: s3.IBucket, listKeys: () => readonly string[]): void {
  const validate = (): string[] => {
    for (const { path, bucket: theirs, prunes } of listDeployments(Stage.of(construct) ?? construct.node.root)) {
      const isSameBucket = theirs === JSON.stringify(resolveKeepingReferences(bucket.bucketName, construct, new Map()));
      const key = isSameBucket ? listKeys().find(prunes) : undefined;
      if (key === undefined) continue;
      addWarning(
        construct,
        'objectsArePruned',
        `${path} deletes ${JSON.stringify(key)} whenever it runs, because it prunes what it has not uploaded. Give ` +
          "that BucketDeployment prune: false, or list this construct's keys in its exclude.",
      );
    }
    return [];
  };
  construct.node.addValidation({ validate });
}

function listDeployments(stage: IConstruct): readonly Deployment[] {
  const found = deployments.get(stage) ?? stage.node.findAll().flatMap(parseDeployment);
  deployments.set(stage, found);
  return found;
}

/** Returns nothing for other constructs, or if only the deployment shows what is pruned. */
function parseDeployment(resource: IConstruct): Deployment[] {
  if (!CfnResource.isCfnResource(resource) || resource.cfnResourceType !== 'Custom::CDKBucketDeployment') return [];
  const properties = resolveKeepingReferences(resource, resource, new Map());
  if (!isPlain(properties) || properties.Prune !== true) return [];
  const { DestinationBucketName, DestinationBucketKeyPrefix: given = '', Exclude = [], Include = [] } = properties;
  if (typeof given !== 'string' || !isStringList(Exclude) || !isStringList(Include)) return [];
  const prefix = given === '' || given === '/' ? '' : given.replace(/[/]?$/, '/');
  const [excluded, included] = [Exclude.map(parseFilter), Include.map(parseFilter)];
  const prunes = (key: string): boolean => {
    const fits = (filter: RegExp): boolean => filter.test(key.slice(prefix.length));
    return key.startsWith(prefix) && (included.some(fits) || !excluded.some(fits));
  };
  // The resource is `<deployment>/CustomResource/Default`.
  const { path } = (resource.node.scope?.node.scope ?? resource).node;
  return [{ path, bucket: JSON.stringify(DestinationBucketName), prunes }];
}

const isStringList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((element) => typeof element === 'string');

/**
 * In the AWS CLI's filters, `*` also matches a slash. A set such as `[a-f]` is taken for any character, which can only
 * omit a warning for an `exclude`.
 *
 * @see https://docs.aws.amazon.com/cli/latest/reference/s3/#use-of-exclude-and-include-filters
 */
function parseFilter(filter: string): RegExp {
  const source = filter.replace(/\[[^\]]+\]|\W/g, (part) => {
    if (part === '*') return '.*';
    return part === '?' || part.length > 1 ? '.' : `\\${part}`;
  });
  return new RegExp(`^${source}$`, 's');
}
