"""The Python sample on each ready-made resource's page synthesizes. run.sh copies the pages next to the app."""

import re
from pathlib import Path

import pytest
from aws_cdk import Stack, aws_ec2, aws_rds, aws_s3, aws_sqs
from aws_cdk.assertions import Annotations, Match, Template

PAGES = Path.cwd()


def create_surroundings(stack: Stack) -> dict[str, object]:
    """Returns what the samples take for granted."""
    vpc = aws_ec2.Vpc(stack, "Vpc")
    return {
        "self": stack,
        "vpc": vpc,
        "database": aws_rds.DatabaseInstance(
            stack, "Database", engine=aws_rds.DatabaseInstanceEngine.POSTGRES, vpc=vpc
        ),
        "service": aws_sqs.Queue(stack, "Service"),
        "bucket": aws_s3.Bucket(stack, "Bucket"),
    }


@pytest.mark.parametrize("page", ["aws-call", "deploy-task", "bucket-emptier", "bucket-folder", "bucket-object"])
def test_the_sample_declares_its_resource(page: str, stack: Stack) -> None:
    # Paths start at the folder in which jsii was started.
    for name in ("migrate/index.py", "site/dist/index.html", "site/dist/assets/app.js"):
        (PAGES / name).parent.mkdir(parents=True, exist_ok=True)
        (PAGES / name).write_text("def handler(event, context): pass")
    [sample, *_] = re.findall(r"```py\n(.*?)```", (PAGES / f"{page}.md").read_text(), re.DOTALL)

    exec(sample, create_surroundings(stack))

    Template.from_stack(stack).resource_count_is(f"Custom::{page.title().replace('-', '')}", 1)
    Annotations.from_stack(stack).has_no_error("*", Match.any_value())
