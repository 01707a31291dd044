/** The names of services and operations, in every spelling that `AwsCustomResource` accepts. */
import names from './names.json';

/** Names in version 2 of the AWS SDK for JavaScript that differ from today's by more than hyphens. */
const VERSION_2_NAMES = new Map(
  Object.entries({
    augmentedairuntime: 'sagemaker-a2i-runtime',
    cognitoidentityserviceprovider: 'cognito-identity-provider',
    cur: 'cost-and-usage-report-service',
    discovery: 'application-discovery-service',
    dms: 'database-migration-service',
    elb: 'elastic-load-balancing',
    elbv2: 'elastic-load-balancing-v2',
    es: 'elasticsearch-service',
    forecastqueryservice: 'forecastquery',
    forecastservice: 'forecast',
    iotdata: 'iot-data-plane',
    kinesisvideosignalingchannels: 'kinesis-video-signaling',
    lexruntime: 'lex-runtime-service',
    rdsdataservice: 'rds-data',
    stepfunctions: 'sfn',
    transcribeservice: 'transcribe',
  }),
);

/** Returns the name of a service's client package, without `@aws-sdk/client-`. */
export function normalizeService(given: string): string {
  const name = given.toLowerCase().replace(/^@aws-sdk\/client-/, '');
  const hyphenated = names.hyphenated.split(' ').find((service) => service.replaceAll('-', '') === name);
  return VERSION_2_NAMES.get(name) ?? hyphenated ?? name;
}

/** Returns an operation's name in the API reference: `GetObject` for `getObject` and `GetObjectCommand`. */
export function normalizeAction(service: string, given: string): string {
  const name = given.charAt(0).toUpperCase() + given.slice(1);
  // Some operations end in "Command" themselves, such as SSM's SendCommand.
  const isWhole = name !== given || names.commands.split(' ').includes(`${service}:${name}`);
  return isWhole ? name : name.replace(/Command$/, '');
}
