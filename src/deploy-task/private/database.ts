/** Reads what a job needs to know from the construct of its database. */
import { CfnResource, Tokenization } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as rds from 'aws-cdk-lib/aws-rds';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { checkIs, misuse, spellName } from '../../private/checks';
import { listResources } from '../../private/dependencies';
import { resolveResource } from '../../private/template-graph';
import type { JobDatabaseOptions } from '../job-database-options';

export interface BoundDatabase extends ec2.IConnectable {
  readonly host: string;
  readonly port: string;
  /** Undefined for `postgres`. */
  readonly name?: string;
  /** Whether the app has passed `databaseName`. */
  readonly isNameGiven: boolean;
  readonly secret: secretsmanager.ISecret;
  /** Changes when the database is replaced. */
  readonly identity: string;
  /** Lists the instances and the cluster, but not a proxy or a rotation in the same construct. */
  listServers(): CfnResource[];
}

/** How the resources of instances and clusters differ. */
interface Kind {
  readonly type: string;
  /** The attribute that identifies one physical database, whatever its name. */
  readonly idAttribute: string;
  /** The name of the first database: its member in the L1 construct, and its property in the template. */
  readonly nameMember: string;
  readonly nameProperty: string;
}

const INSTANCE: Kind = {
  type: 'AWS::RDS::DBInstance',
  idAttribute: 'DbiResourceId',
  nameMember: 'dbName',
  nameProperty: 'DBName',
};

const CLUSTER: Kind = {
  type: 'AWS::RDS::DBCluster',
  idAttribute: 'DBClusterResourceId',
  nameMember: 'databaseName',
  nameProperty: 'DatabaseName',
};

/** The properties of a server that gets its databases from another one. */
const COPIED_FROM = /SnapshotIdentifier$|^SourceDB|^ReplicationSourceIdentifier$/i;

export const isCopied = (properties: object): boolean =>
  Object.entries(properties).some(([key, value]) => COPIED_FROM.test(key) && value !== undefined);

export function bindInstance(
  scope: Construct,
  instance: rds.IDatabaseInstance,
  options: JobDatabaseOptions,
): BoundDatabase {
  const fix = `For a cluster, use JobDatabase.${spellName('fromCluster')}.`;
  checkIs(scope, instance, { name: 'instance', member: 'instanceEndpoint', allowed: 'a database instance', fix });
  return bindServer(scope, instance, { ...options, kind: INSTANCE, endpoint: instance.instanceEndpoint });
}

export function bindCluster(
  scope: Construct,
  cluster: rds.IDatabaseCluster,
  options: JobDatabaseOptions,
): BoundDatabase {
  const fix = `For an instance, use JobDatabase.${spellName('fromInstance')}.`;
  checkIs(scope, cluster, { name: 'cluster', member: 'clusterIdentifier', allowed: 'a database cluster', fix });
  return bindServer(scope, cluster, { ...options, kind: CLUSTER, endpoint: readEndpoint(scope, cluster) });
}

/** An imported cluster throws if it lacks one. */
function readEndpoint(scope: Construct, cluster: rds.IDatabaseCluster): rds.Endpoint {
  try {
    return cluster.clusterEndpoint;
  } catch (cause) {
    const fix = `Import it with ${spellName('clusterEndpointAddress')} and port.`;
    throw misuse(scope, `The cluster ${cluster.node.path} has no address. ${fix}`, cause);
  }
}

/** The interfaces do not declare the secret, which most of their classes have. */
type Server = (rds.IDatabaseInstance | rds.IDatabaseCluster) & { readonly secret?: secretsmanager.ISecret };

interface ServerOptions extends JobDatabaseOptions {
  readonly kind: Kind;
  readonly endpoint: rds.Endpoint;
}

function bindServer(
  scope: Construct,
  server: Server,
  { kind, endpoint, databaseName, secret = server.secret }: ServerOptions,
): BoundDatabase {
  const { engine, node, connections } = server;
  if (engine !== undefined && !engine.engineType.includes('postgres')) {
    throw misuse(
      scope,
      `database must be PostgreSQL, but ${node.path} is ${engine.engineType}. Use ${spellName('connectsTo')} and ` +
        `${spellName('secretArns')} instead.`,
    );
  }
  checkIs(scope, secret, {
    name: 'secret',
    member: 'secretArn',
    allowed: `a secret with the username and the password for ${node.path}`,
    fix: 'Pass it in the options of JobDatabase.',
  });

  const { defaultChild } = node;
  const own = CfnResource.isCfnResource(defaultChild) && defaultChild.cfnResourceType === kind.type;
  const resource = own ? defaultChild : undefined;

  return {
    host: endpoint.hostname,
    port: Tokenization.stringifyNumber(endpoint.port),
    name: databaseName ?? findName(scope, node.path, resource, kind),
    isNameGiven: databaseName !== undefined,
    secret,
    connections,
    identity: resource?.getAtt(kind.idAttribute).toString() ?? endpoint.hostname,
    listServers: () =>
      listResources([server]).filter((part) => [INSTANCE.type, CLUSTER.type].includes(part.cfnResourceType)),
  };
}

/** Every server has a database `postgres`. So a wrong guess would succeed, and put the schema where no one looks. */
function findName(scope: Construct, path: string, resource: CfnResource | undefined, kind: Kind): string | undefined {
  const explain = (cause: string): string =>
    `Cannot determine the name of the database in ${path}, because ${cause}. Pass ${spellName('databaseName')} in ` +
    'the options of JobDatabase.';

  if (resource === undefined) throw misuse(scope, explain('it is imported'));
  const name: string | undefined = Reflect.get(resource, kind.nameMember);

  scope.node.addValidation({
    validate: () => {
      const { Properties: properties = {} } = resolveResource(resource);
      if (isCopied(properties)) return [explain('it is restored from a snapshot, or copied')];
      const isKept = JSON.stringify(properties[kind.nameProperty]) === JSON.stringify(resource.stack.resolve(name));
      return isKept ? [] : [explain(`its ${kind.nameProperty} was overridden`)];
    },
  });

  return name;
}
