/**
 * Each AWS partition has its own ARN prefix and domain. These tests check templates against aws-cdk-lib's region data.
 */
import { Duration, Stack } from 'aws-cdk-lib';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { RegionInfo } from 'aws-cdk-lib/region-info';
import { aHandler, anApp, removeTemporaryFolders, getResources } from './support';
import { evaluateMembers } from '../../local/cloudformation/template/evaluate';
import type { Scope } from '../../local/cloudformation/template/scope';
import { toValueObject } from '../../local/cloudformation/template/value';
import { BucketObject, ObjectSource, ProviderTransport, ResourceProvider, TypedCustomResource } from '../../src';

afterAll(removeTemporaryFolders);

/** One region of each partition. */
const REGIONS = [...new Map(RegionInfo.regions.map((region) => [region.partition, region])).values()];

/** Everything that names a service or builds an ARN. */
function aStackOfEverything(region?: string): Stack {
  const stack = new Stack(anApp(), 'Stack', { env: { region, account: region && '123456789012' } });
  const key = new kms.Key(stack, 'Key');
  const provider = new ResourceProvider(stack, 'Provider', {
    handler: aHandler(),
    logKey: key,
    totalTimeout: Duration.minutes(40),
    executionKey: key,
    transport: ProviderTransport.snsTopic({ encryptionKey: key, publishers: ['210987654321'] }),
  });
  new TypedCustomResource(stack, 'Thing', { provider, resourceType: 'Custom::Thing' });
  const bucket = new s3.Bucket(stack, 'Bucket');
  new BucketObject(stack, 'Object', { bucket, key: 'a', source: ObjectSource.asset(__filename) });
  return stack;
}

/** The policies and ARNs of a stack, as CloudFormation evaluates them in a region. */
function inRegion(stack: Stack, { name: region, partition = '', domainSuffix = '' }: RegionInfo): string {
  const pseudo: Record<string, string> = {
    'AWS::Partition': partition,
    'AWS::Region': region,
    'AWS::URLSuffix': domainSuffix,
    'AWS::AccountId': '123456789012',
    'AWS::StackId': `arn:${partition}:cloudformation:r:a:stack/Stack/1`,
  };
  const scope: Scope = {
    region,
    ref: (id) => pseudo[id] ?? id,
    attribute: (id, name) => `${id}.${name}`,
    condition: () => true,
    mapping: () => '',
    importedValue: (id) => id,
    stackOutput: ({ outputName }) => outputName,
  };
  return JSON.stringify(
    Object.entries(getResources(stack)).map(([id, { Properties }]) =>
      evaluateMembers(toValueObject(Properties), scope, id),
    ),
  );
}

/** Lists the distinct matches of a pattern's group. */
function listMatches(json: string, pattern: RegExp): string[] {
  return [...new Set([...json.matchAll(pattern)].map(([, match = '']) => match))].sort();
}

const agnostic = aStackOfEverything();

describe.each(REGIONS.map((info) => [info.name, info] as const))(
  'in %s, ARNs and service names belong to the partition',
  (name, info) => {
    test.each([
      ['with this region', () => aStackOfEverything(name)],
      ['for any region', () => agnostic],
    ])('in a template %s', (_kind, stack) => {
      const json = inRegion(stack(), info);

      expect(listMatches(json, /\barn:([^:]*):/g)).toEqual([info.partition]);
      expect(listMatches(json, /"Service":"([^"]*)"/g)).toEqual([
        'lambda.amazonaws.com',
        `logs.${name}.${info.domainSuffix}`,
        'states.amazonaws.com',
      ]);
      expect(listMatches(json, /"(s3\.[^"]*)"/g)).toContain(`s3.${name}.${info.domainSuffix}`);
      expect(listMatches(json, /"(sns\.[^"]*)"/g)).toEqual(['sns.amazonaws.com', `sns.${name}.*`]);
    });
  },
);
