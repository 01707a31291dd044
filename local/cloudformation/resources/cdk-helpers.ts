/**
 * The custom resources that aws-cdk-lib adds to configure another resource, such as the one behind `autoDeleteObjects`.
 * If that resource is a stand-in, the helper has nothing to act on, and becomes a stand-in too.
 *
 * | functions can call     | the helper's resource is in the stack   | it is elsewhere |
 * |------------------------|-----------------------------------------|-----------------|
 * | an emulator            | runs, if the emulator has that resource | runs            |
 * | an endpoint of its own | runs                                    | runs            |
 * | AWS, or nothing        | stand-in                                | stand-in        |
 *
 * In AWS, a helper would change a real resource for the sake of stand-ins. One deletes the DNS record that a new record
 * is to replace.
 *
 * A helper whose Create fails because this machine lacks its AWS SDK client is a stand-in as well. It has loaded no
 * client, so it has changed nothing. The app deploys that way, so the CLI does not offer to install the client, and only
 * `--install-sdk` installs it. Once a helper has run, its Update and Delete need that client, as any other request does.
 */
import { Emulator } from './emulator/emulator';
import { findRepeatedProperty } from './repeated-property';
import {
  Outcome,
  rejectOperation,
  ResourceDeletion,
  ResourceProvider,
  ResourceRequest,
  ResourceUpdate,
} from './resource-provider';
import { describeMissingPackage, findMissingPackage } from '../../lambda/runtimes/missing-packages';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../template/template-scope';
import { Value } from '../template/value';

interface Helper {
  /** The type of the resource that it acts on. */
  readonly target: string;
  /** A property that it always has. It tells the helper from a user's resource with the same type. */
  readonly property: string;
  /** The end of its service's `AWS_ENDPOINT_URL_…` variable. */
  readonly service: string;
  /** The attribute of the target that it needs. */
  readonly attribute?: string;
  /** Why it never runs, whatever the table says. */
  readonly obstacle?: string;
  /** The end of a stand-in's physical ID, if aws-cdk-lib splits that ID as an ARN. */
  readonly idSuffix?: string;
}

const BUCKET = { target: 'AWS::S3::Bucket', service: 'S3' };
const HOSTED_ZONE = { target: 'AWS::Route53::HostedZone', service: 'ROUTE_53' };
const LOG_GROUP = { target: 'AWS::Logs::LogGroup', service: 'CLOUDWATCH_LOGS' };
/** These helpers are an `AwsCustomResource`, which sends its call as the property `Create`. */
const USER_POOL = { service: 'COGNITO_IDENTITY_PROVIDER', property: 'Create' };
const PARAMETER = { target: 'AWS::SSM::Parameter', service: 'SSM' };
const EKS_CLUSTER = { target: 'AWS::EKS::Cluster', service: 'EKS' };
/** Their function runs `aws`, `kubectl` and `helm` from the `PATH`, where Lambda has its layers. */
const KUBECTL = {
  ...EKS_CLUSTER,
  property: 'ClusterName',
  obstacle: 'It would run your local kubectl or Helm, which may reach a real cluster.',
};

const HELPERS: ReadonlyMap<string, Helper> = new Map(
  Object.entries({
    'Custom::AWSCDK-EKS-Cluster': { ...EKS_CLUSTER, property: 'Config' },
    'Custom::AWSCDK-EKS-FargateProfile': { ...EKS_CLUSTER, property: 'Config' },
    'Custom::AWSCDK-EKS-HelmChart': KUBECTL,
    'Custom::AWSCDK-EKS-KubernetesObjectValue': KUBECTL,
    'Custom::AWSCDK-EKS-KubernetesPatch': KUBECTL,
    'Custom::AWSCDK-EKS-KubernetesResource': KUBECTL,
    'Custom::AWSCDKOpenIdConnectProvider': {
      target: 'AWS::IAM::OIDCProvider',
      service: 'IAM',
      property: 'Url',
      idSuffix: ':oidc-provider/issuer.invalid',
    },
    'Custom::CDKBucketDeployment': {
      ...BUCKET,
      property: 'DestinationBucketName',
      // Its older handler needs the AWS CLI of a layer. Both handlers have this type.
      obstacle:
        'No files are uploaded, because the simulator skips BucketDeployment. BucketFolder uploads them locally.',
    },
    'Custom::CloudwatchLogResourcePolicy': { ...LOG_GROUP, property: 'Create' },
    'Custom::CrossAccountZoneDelegation': { ...HOSTED_ZONE, property: 'DelegatedZoneName' },
    'Custom::CrossRegionExportReader': { ...PARAMETER, property: 'ReaderProps' },
    'Custom::CrossRegionExportWriter': { ...PARAMETER, property: 'WriterProps' },
    'Custom::CrossRegionStringParameterReader': { ...PARAMETER, property: 'ParameterName' },
    'Custom::DeleteExistingRecordSet': { ...HOSTED_ZONE, property: 'HostedZoneId' },
    'Custom::DescribeCognitoUserPoolClient': { ...USER_POOL, target: 'AWS::Cognito::UserPoolClient' },
    'Custom::DynamoDBReplica': { target: 'AWS::DynamoDB::Table', service: 'DYNAMODB', property: 'TableName' },
    'Custom::ECRAutoDeleteImages': { target: 'AWS::ECR::Repository', service: 'ECR', property: 'RepositoryName' },
    'Custom::ElasticsearchAccessPolicy': {
      target: 'AWS::Elasticsearch::Domain',
      service: 'ELASTICSEARCH_SERVICE',
      property: 'Create',
    },
    'Custom::GluePartitionIndex': { target: 'AWS::Glue::Table', service: 'GLUE', property: 'IndexName' },
    'Custom::LogRetention': { ...LOG_GROUP, property: 'LogGroupName' },
    'Custom::OpenSearchAccessPolicy': {
      target: 'AWS::OpenSearchService::Domain',
      service: 'OPENSEARCH',
      property: 'Create',
    },
    'Custom::S3AutoDeleteObjects': { ...BUCKET, property: 'BucketName' },
    'Custom::S3BucketNotifications': { ...BUCKET, property: 'NotificationConfiguration' },
    'Custom::S3ObjectCopy': { ...BUCKET, property: 'SourceObjectKey' },
    'Custom::SyntheticsAutoDeleteUnderlyingResources': {
      target: 'AWS::Synthetics::Canary',
      service: 'SYNTHETICS',
      property: 'CanaryName',
    },
    'Custom::UserPoolCloudFrontDomainName': { ...USER_POOL, target: 'AWS::Cognito::UserPoolDomain' },
    'Custom::VpcRestrictDefaultSG': {
      target: 'AWS::EC2::VPC',
      service: 'EC2',
      property: 'DefaultSecurityGroupId',
      attribute: 'DefaultSecurityGroup',
    },
  }),
);

/** Marks the physical ID of a stand-in, so that a later command with an emulator sends no Update or Delete for it. */
export const HELPER_STAND_IN = 'stand-in-for-helper:';

export interface HelperSettings {
  readonly emulator?: Emulator;
  /** The variables that the user has set for every function. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly strict?: boolean;
  readonly installsForHelpers?: boolean;
}

/** @returns the type of the resource that a helper acts on, or undefined for any other type */
export function findHelperTarget(type: string): string | undefined {
  return HELPERS.get(type)?.target;
}

/** Returns the provider for a type of custom resource. For all but aws-cdk-lib's helpers, that is `real`. */
export function withHelperStandIns(type: string, real: ResourceProvider, settings: HelperSettings): ResourceProvider {
  const helper = HELPERS.get(type);
  return helper === undefined ? real : new HelperProvider(helper, real, settings);
}

class HelperProvider implements ResourceProvider {
  public readonly updatesBackFromReplacement: boolean;

  constructor(
    private readonly helper: Helper,
    private readonly real: ResourceProvider,
    private readonly settings: HelperSettings,
  ) {
    this.updatesBackFromReplacement = real.updatesBackFromReplacement;
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    const reason = await this.findReasonNotToRun(request);
    if (reason === undefined) return this.runCreate(request);
    return this.useStandIn(request, this.createStandInId(request), reason);
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    const reason = await this.findReasonNotToRun(request);
    if (reason !== undefined) return this.useStandIn(request, request.physicalId, reason);
    return request.physicalId.startsWith(HELPER_STAND_IN) ? this.runCreate(request) : this.real.update(request);
  }

  async delete(request: ResourceDeletion): Promise<Outcome> {
    const { physicalId } = request;
    if (physicalId.startsWith(HELPER_STAND_IN)) return { ok: true, physicalId, attributes: {}, noEcho: false };
    const reason = await this.findReasonNotToRun(request);
    return reason === undefined ? this.real.delete(request) : this.useStandIn(request, physicalId, reason);
  }

  missingAttribute(resource: ResourceState, name: string, stack: StackIdentity): Value {
    // Before 0.7.0, the stand-in for a `BucketDeployment` had the ID from its function's response.
    const isStandIn = resource.physicalId.startsWith(HELPER_STAND_IN) || this.findObstacle(resource) !== undefined;
    if (!isStandIn) return this.real.missingAttribute(resource, name, stack);
    return findRepeatedProperty(resource.properties, name) ?? `${resource.logicalId}-${name}`;
  }

  private async runCreate(request: ResourceRequest): Promise<Outcome> {
    if (!this.isHelper(request)) return this.real.create(request);

    const installsNothing = this.settings.installsForHelpers !== true;
    // A cancelled Create would not show that a package is missing, and its Delete would then fail the rollback.
    const outcome = await this.real.create({ ...request, installsNothing, cancelled: undefined });
    if (outcome.ok) return outcome;
    const name = findMissingPackage(outcome.reason);
    if (name === undefined) return outcome;
    return this.useStandIn(request, this.createStandInId(request), describeMissingPackage(name));
  }

  private createStandInId({ logicalId }: ResourceRequest): string {
    return `${HELPER_STAND_IN}${logicalId}${this.helper.idSuffix ?? ''}`;
  }

  private isHelper({ properties }: Pick<ResourceRequest, 'properties'>): boolean {
    return properties[this.helper.property] !== undefined;
  }

  private findObstacle(resource: ResourceState): string | undefined {
    return this.isHelper(resource) ? this.helper.obstacle : undefined;
  }

  private useStandIn(request: ResourceRequest | ResourceUpdate, physicalId: string, standIn: string): Outcome {
    if (this.settings.strict === true) return rejectOperation(standIn);
    const attributes = 'attributes' in request ? request.attributes : {};
    return { ok: true, physicalId, attributes, noEcho: false, standIn };
  }

  /** Follows the table at the top of this file. */
  private async findReasonNotToRun(request: ResourceRequest): Promise<string | undefined> {
    const { helper } = this;
    const { emulator, environment = {} } = this.settings;
    if (!this.isHelper(request)) return undefined;
    if (helper.obstacle !== undefined) return helper.obstacle;

    const targets = [...(request.dependsOn ?? [])]
      .flatMap((id) => request.stack.resources?.get(id) ?? [])
      .filter(({ type }) => type === helper.target);
    const names = targets.map(({ logicalId }) => logicalId).join(' and ');

    if (emulator !== undefined) {
      const exist = await Promise.all(targets.map(async (target) => this.exists(target, request.stack, emulator)));
      return targets.length === 0 || exist.includes(true)
        ? undefined
        : `It acts on ${names}, which the emulator does not have.`;
    }

    if ('AWS_ENDPOINT_URL' in environment || `AWS_ENDPOINT_URL_${helper.service}` in environment) return undefined;
    const fix = 'To run it, use an emulator (--endpoint).';
    if (targets.length > 0) return `It acts on the stand-in ${names}. ${fix}`;
    return `Its ${helper.target} does not exist locally. ${fix}`;
  }

  private async exists(target: ResourceState, stack: StackIdentity, emulator: Emulator): Promise<boolean> {
    const { attribute } = this.helper;
    if (attribute !== undefined && target.attributes[attribute] === undefined) return false;
    // If the emulator cannot be reached, the helper runs and reports that.
    return emulator.has({ ...target, stack }).catch(() => true);
  }
}
