"""Reads and fills things through the AWS SDK, for the handler and for the test. Both emulators install botocore."""

import json
import sys

from botocore.exceptions import ClientError
from botocore.session import get_session

connect = get_session().create_client
ITEM = {"id": {"S": "first"}}


def read_secret(id):
    secrets = connect("secretsmanager")
    if not secrets.get_secret_value(SecretId=id)["SecretString"]:
        return "empty"
    return secrets.describe_secret(SecretId=id)["Description"]


def read_table(id):
    dynamodb = connect("dynamodb")
    indexes = dynamodb.describe_table(TableName=id)["Table"]["GlobalSecondaryIndexes"]
    return f"{len(indexes)} indexes, {dynamodb.scan(TableName=id)['Count']} item"


def read_bucket(id):
    s3 = connect("s3")
    versioning = s3.get_bucket_versioning(Bucket=id).get("Status", "Off")
    return f"{versioning}, {s3.list_objects_v2(Bucket=id)['KeyCount']} object"


def read_queue(id):
    attributes = connect("sqs").get_queue_attributes(QueueUrl=id, AttributeNames=["All"])["Attributes"]
    return f"{attributes['VisibilityTimeout']} s, {attributes['ApproximateNumberOfMessages']} message"


def read_key(id):
    key = connect("kms").describe_key(KeyId=id)["KeyMetadata"]
    return "missing" if key["KeyState"] == "PendingDeletion" else key["Description"]


def read_user_pool(id):
    pool = connect("cognito-idp").describe_user_pool(UserPoolId=id)["UserPool"]
    return f"{pool['Policies']['PasswordPolicy']['MinimumLength']} characters"


def read_log_group(id):
    groups = connect("logs").describe_log_groups(logGroupNamePrefix=id)["logGroups"]
    return f"{groups[0].get('retentionInDays')} days" if groups else "missing"


def read_function(id):
    return connect("lambda").get_function_configuration(FunctionName=id)["Environment"]["Variables"]["VERSION"]


READERS = {
    "SecretByName": read_secret,
    "SecretByArn": read_secret,
    "StringParameter": lambda id: connect("ssm").get_parameter(Name=id)["Parameter"]["Value"],
    "Table": read_table,
    "TableV2": read_table,
    "Bucket": read_bucket,
    "Queue": read_queue,
    "Topic": lambda id: connect("sns").get_topic_attributes(TopicArn=id)["Attributes"]["DisplayName"],
    "Key": read_key,
    "UserPool": read_user_pool,
    "Role": lambda id: connect("iam").get_role(RoleName=id)["Role"].get("Description"),
    "LogGroup": read_log_group,
    "EventBus": lambda id: connect("events").describe_event_bus(Name=id).get("Description", "exists"),
    "Function": read_function,
}

MISSING = ("NotFound", "NoSuch", "NonExistent", "DoesNotExist")


def read(kind, id):
    """Returns the setting that the stack's update changes, and how much the thing contains."""
    try:
        return str(READERS[kind](id))
    except ClientError as error:
        code = error.response["Error"]["Code"]
        return "missing" if any(word in code for word in MISSING) else code


def fill(kind, id):
    if kind in ("Table", "TableV2"):
        connect("dynamodb").put_item(TableName=id, Item=ITEM)
    elif kind == "Bucket":
        connect("s3").put_object(Bucket=id, Key="first", Body=b"")
    elif kind == "Queue":
        connect("sqs").send_message(QueueUrl=id, MessageBody="first")


if __name__ == "__main__":
    print(json.dumps({kind: read(kind, id) for kind, id in json.loads(sys.argv[1]).items()}))
