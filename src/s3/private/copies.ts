/** Warns of a resource that copies an object when it is deployed, and keeps that copy when the content changes. */
import { CfnResource } from 'aws-cdk-lib';
import { CfnBucket } from 'aws-cdk-lib/aws-s3';
import { toMembers } from '../../contract/values';
import { spellNames } from '../../private/checks';
import { findRootStack, listDependencies } from '../../private/dependencies';
import { resolveKeepingReferences } from '../../private/template-graph';
import { addWarningInValidation } from '../../private/warnings';
import { BucketObjectProps } from '../bucket-object-props';

const COPIERS = /^AWS::(?:ApiGateway.*(?:Api|DomainName)$|AppSync|Lambda::(?:Function|LayerVersion)$|StepFunctions)/;
const USE_VERSION = "Pass the object's versionId as the version, and enable versioning on the bucket.";
const USE_HASH =
  'Put a hash, such as FileSystem.fingerprint(file), into the key, pass that string, and depend on the object.';

/** Call it during validation. Inline code and an environment do not count, because they read at run time. */
export function warnOfCopies(reader: CfnResource, objects: ReadonlyMap<CfnResource, BucketObjectProps>): void {
  if (!COPIERS.test(reader.cfnResourceType)) return;

  const properties = Object.entries(toMembers(resolveKeepingReferences(reader, reader, new Map())));
  const sources = properties.filter(([name, value]) => /S3Location$|^MutualTls/.test(name) || toMembers(value).S3Key);
  const copied = JSON.stringify(sources);
  // Only a change that is known at synthesis gives a REST API's stage a deployment, or a function a version. A layer may be
  // that of such a function.
  const isPinned =
    /::(?:RestApi|LayerVersion)$/.test(reader.cfnResourceType) ||
    reader.node.scope?.node.tryFindChild('CurrentVersion');

  for (const object of new Set(listDependencies(reader))) {
    const { key, bucket } = objects.get(object) ?? {};
    const uses = (attribute: string): boolean => copied.includes(`"${object.node.path}#${attribute}"`);
    const isLiteral = copied.includes(`"${key}"`) || copied.includes(`/${key}"`);
    if (key === undefined || !(isLiteral || uses('objectKey') || uses('objectUrl'))) continue;

    const seesAttributes = !isPinned && findRootStack(reader) === findRootStack(object);
    const cfnBucket = bucket?.node.defaultChild;
    const mayHaveVersions = !(cfnBucket instanceof CfnBucket) || cfnBucket.versioningConfiguration !== undefined;
    if (/[0-9a-f]{16}/.test(key) && (isLiteral || seesAttributes)) continue;
    if (seesAttributes && (uses('eTag') || (uses('versionId') && mayHaveVersions))) continue;

    const fix = spellNames(seesAttributes && !reader.cfnResourceType.includes('AppSync') ? USE_VERSION : USE_HASH);
    const problem = `It copies ${object.node.scope?.node.scope?.node.path}, but not again when the content changes.`;
    addWarningInValidation(reader, 'uploadIsNotWatched', `${problem} ${fix} If it never changes, acknowledge this.`);
  }
}
