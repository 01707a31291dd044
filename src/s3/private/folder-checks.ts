/** Checks the props of a `BucketFolder`. Tokens are not checked. */
import * as fs from 'fs';
import { Token } from 'aws-cdk-lib';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { Construct } from 'constructs';
import { checkDistribution } from './distribution';
import { BUCKET, checkHeader } from './object-checks';
import { checkIs, Expected, misuse, spellName } from '../../private/checks';
import { warnOfLostTokens } from '../../private/lost-tokens';
import { findPrefixProblem } from '../../wire/s3';
import type { BucketFolderProps, FolderHeaders } from '../bucket-folder-props';

const HEADERS = ['contentType', 'cacheControl', 'contentDisposition', 'contentEncoding'] as const;

const ASSET: Expected = {
  name: 'assets',
  member: 's3ObjectKey',
  allowed: 'a list of CDK assets',
  fix: "Pass new Asset(this, 'Files', { path }) from aws-cdk-lib/aws-s3-assets.",
};

export function checkFolderProps(scope: Construct, props: BucketFolderProps): void {
  const { bucket, prefix = '', headers = [], assets = [] } = props;
  checkIs(scope, bucket, BUCKET);
  if (props.path !== undefined || assets.length === 0) checkPath(scope, props.path);
  assets.forEach((asset) => checkAsset(scope, asset));
  checkDistribution(scope, props);
  if (props.prune === false && props.keepPrevious === false) {
    throw misuse(
      scope,
      `prune: false keeps old files, but ${spellName('keepPrevious')}: false deletes them. ` + 'Remove one of the two.',
    );
  }
  checkPrefix(scope, prefix);
  headers.forEach((rule, index) => checkRule(scope, rule, `headers[${index}]`));
  warnOfLostTokens(scope, { prefix, distributionPaths: props.distributionPaths });
}

function checkAsset(scope: Construct, asset: Asset): void {
  checkIs(scope, asset, ASSET);
  if (asset.isZipArchive) return;
  throw misuse(
    scope,
    `The asset ${asset.node.path} is a single file. Pass a folder or a zip archive, ` +
      'or deploy the file with a BucketObject.',
  );
}

function checkPath(scope: Construct, folder: string | undefined): void {
  if (folder === undefined) throw misuse(scope, 'The folder has no files. Set path or assets.');
  if (typeof folder !== 'string') throw misuse(scope, `path must be a string, but its type is ${typeof folder}.`);

  const found = fs.statSync(folder, { throwIfNoEntry: false });
  if (found?.isDirectory() === true && fs.readdirSync(folder).length === 0) {
    // The deployment would delete the whole site.
    throw misuse(scope, `path is the empty folder ${JSON.stringify(folder)}. Build the site before you synthesize.`);
  }
  if (found?.isDirectory() === true || (found !== undefined && /\.zip$/i.test(folder))) return;

  const problem = `${JSON.stringify(folder)} ${found === undefined ? 'does not exist' : 'is another kind of file'}`;
  const fix = 'Build the site before you synthesize, or correct the path.';
  throw misuse(scope, `path must be a folder or a zip archive, but ${problem}. ${fix}`);
}

function checkPrefix(scope: Construct, prefix: string): void {
  const problem = Token.isUnresolved(prefix) ? undefined : findPrefixProblem(prefix);
  if (problem !== undefined) throw misuse(scope, problem);
}

function checkRule(scope: Construct, rule: FolderHeaders, name: string): void {
  const got = JSON.stringify(rule.files);
  if (typeof rule.files !== 'string' || rule.files === '') {
    throw misuse(scope, `${name}.files must be a pattern, but it is ${got}. Use "**" for all files.`);
  }
  if (rule.files.startsWith('/')) {
    const why = 'Patterns are relative to the folder.';
    throw misuse(scope, `${name}.files cannot begin with a slash, but it is ${got}. ${why}`);
  }

  const set = HEADERS.filter((header) => rule[header] !== undefined);
  const fix = `Set one of ${HEADERS.map(spellName).join(', ')}.`;
  if (set.length === 0) throw misuse(scope, `${name} has no header. ${fix}`);
  for (const header of set) checkHeader(scope, `${name}.${spellName(header)}`, rule[header]);
  warnOfLostTokens(scope, rule, `${name}.`);
}
