/** For each `--observe` command of docs/test/observe-commands.md: a handler, and what the test does to the service beside the check. */

export interface Recipe {
  readonly heading: string;
  /** The handler's file. With the variable `BUG`, it ignores an Update that keeps the ID. */
  readonly files: Readonly<Record<string, string>>;
  /** Shell commands. `prepare` does what the page asks the reader to do first. */
  readonly prepare: string;
  /** Prints every thing of the service. */
  readonly list: string;
  /** Creates the thing of `existing`, whose name is `$NAME`, and removes it again. */
  readonly create: string;
  readonly remove: string;
  /** The property that names a thing, and a name that would break a command that did not quote it. */
  readonly existing: readonly [property: string, name: string];
}

const AWKWARD_NAME = `O'Brien "the $HOME" \\ \`id\`; -- é`;

/** @param parts Python expressions, in which `p` is the properties and `client` the service's client */
function writeHandler(service: string, parts: Record<'id' | 'put' | 'remove', string>): Recipe['files'] {
  const source = `
import os
import boto3
import cfnresponse

client = boto3.client("${service}")

def handler(event, context):
    p = event["ResourceProperties"]
    thing = ${parts.id}
    is_same = event.get("PhysicalResourceId") == thing
    if event["RequestType"] == "Delete":
        if is_same:
            client.${parts.remove}
        return cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, event["PhysicalResourceId"])
    if not (is_same and "BUG" in os.environ):
        client.${parts.put}
    cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, thing)
`;
  return { 'handler.py': source };
}

const ROW_HANDLER = `
const { Client } = require('pg');
const response = require('cfn-response');

async function apply({ RequestType, PhysicalResourceId, ResourceProperties: { Name, Plan } }) {
  const client = new Client(process.env.DATABASE_URL);
  await client.connect();
  if (RequestType === 'Delete') await client.query('DELETE FROM tenants WHERE name = $1', [PhysicalResourceId]);
  else if (!(process.env.BUG && PhysicalResourceId === Name)) {
    await client.query('INSERT INTO tenants VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET plan = $2', [Name, Plan]);
  }
  await client.end();
  return RequestType === 'Delete' ? PhysicalResourceId : Name;
}

exports.handler = (event, context) => {
  apply(event).then((id) => response.send(event, context, response.SUCCESS, {}, id));
};`;

const PSQL = 'psql -XAt -v ON_ERROR_STOP=1 -v name="$NAME" "$DATABASE_URL"';
const ITEM_KEY = `"$(jq -n '{id: {S: env.NAME}}')"`;

export const RECIPES: readonly Recipe[] = [
  {
    heading: 'An SSM parameter',
    files: writeHandler('ssm', {
      id: 'p["Name"]',
      put: 'put_parameter(Name=p["Name"], Value=p["Value"], Type="SecureString", Overwrite=True)',
      remove: 'delete_parameters(Names=[p["Name"]])',
    }),
    prepare: 'true',
    list: 'aws ssm get-parameters-by-path --path /app --recursive',
    create: 'aws ssm put-parameter --name "$NAME" --value live --type String',
    remove: 'aws ssm delete-parameter --name "$NAME"',
    existing: ['Name', '/app/live'],
  },
  {
    heading: 'An S3 object',
    files: writeHandler('s3', {
      id: 'p["Bucket"] + "/" + p["Key"]',
      put: 'put_object(Bucket=p["Bucket"], Key=p["Key"], Body=p["Body"])',
      remove: 'delete_object(Bucket=p["Bucket"], Key=p["Key"])',
    }),
    prepare: 'aws s3 mb s3://assets',
    list: 'aws s3api list-objects-v2 --bucket assets',
    // The object is empty.
    create: 'aws s3api put-object --bucket assets --key "$NAME"',
    remove: 'aws s3api delete-object --bucket assets --key "$NAME"',
    existing: ['Key', AWKWARD_NAME],
  },
  {
    heading: 'A DynamoDB item',
    files: writeHandler('dynamodb', {
      id: 'p["Table"] + "/" + p["Id"]',
      put: 'put_item(TableName=p["Table"], Item={"id": {"S": p["Id"]}, "value": {"S": p["Value"]}})',
      remove: 'delete_item(TableName=p["Table"], Key={"id": {"S": p["Id"]}})',
    }),
    prepare: `aws dynamodb create-table --table-name themes --billing-mode PAY_PER_REQUEST \
      --key-schema AttributeName=id,KeyType=HASH --attribute-definitions AttributeName=id,AttributeType=S`,
    list: 'aws dynamodb scan --table-name themes',
    create: `aws dynamodb put-item --table-name themes --item ${ITEM_KEY}`,
    remove: `aws dynamodb delete-item --table-name themes --key ${ITEM_KEY}`,
    existing: ['Id', AWKWARD_NAME],
  },
  {
    heading: 'A part of an existing resource',
    files: writeHandler('s3', {
      id: 'p["Bucket"]',
      put: `put_bucket_cors(Bucket=p["Bucket"], CORSConfiguration={
            "CORSRules": [{"AllowedMethods": ["GET"], "AllowedOrigins": [p["Origin"]]}]})`,
      remove: 'delete_bucket_cors(Bucket=p["Bucket"])',
    }),
    prepare: 'for bucket in site blog live; do aws s3 mb "s3://$bucket"; done',
    list: 'for bucket in site blog live; do aws s3api get-bucket-cors --bucket "$bucket" 2>&1; done; true',
    create: `aws s3api put-bucket-cors --bucket "$NAME" \
      --cors-configuration '{"CORSRules": [{"AllowedMethods": ["PUT"], "AllowedOrigins": ["*"]}]}'`,
    remove: 'aws s3api delete-bucket-cors --bucket "$NAME"',
    existing: ['Bucket', 'live'],
  },
  {
    heading: 'A PostgreSQL row',
    files: { 'handler.js': ROW_HANDLER },
    prepare: `${PSQL} -c 'CREATE TABLE tenants (name text PRIMARY KEY, plan text, created timestamptz DEFAULT now())'`,
    list: `${PSQL} -c 'TABLE tenants'`,
    create: `echo "INSERT INTO tenants VALUES (:'name', 'live')" | ${PSQL}`,
    remove: `echo "DELETE FROM tenants WHERE name = :'name'" | ${PSQL}`,
    existing: ['Name', AWKWARD_NAME],
  },
];
