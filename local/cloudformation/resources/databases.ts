/** The stand-ins of databases, as far as a migration depends on them. */
import { LocalType } from './aws-resource';

/**
 * The properties whose change replaces a database, which runs its job again. They are the `createOnlyProperties` of the
 * resource schemas that apply to PostgreSQL, and the snapshot.
 */
const REPLACING = [
  'DBClusterIdentifier',
  'DBInstanceIdentifier',
  'DBName',
  'DBSnapshotIdentifier',
  'DBSubnetGroupName',
  'DatabaseName',
  'EngineMode',
  'KmsKeyId',
  'MasterUsername',
  'SnapshotIdentifier',
  'StorageEncrypted',
];

export const DATABASE: LocalType = { identity: ({ properties }) => REPLACING.map((name) => properties[name] ?? '') };

/**
 * `Ref` is the secret's ARN, and aws-cdk-lib passes it on as `database.secret`.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-secretsmanager-secrettargetattachment.html
 */
export const SECRET_ATTACHMENT: LocalType = {
  identity: ({ properties }) => properties.SecretId,
  newId: ({ properties }) => String(properties.SecretId),
};
