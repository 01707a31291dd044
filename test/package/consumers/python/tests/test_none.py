"""What docs/start/languages.md says about None."""

import json

import pytest
from aws_cdk import Stack, aws_s3
from aws_cdk.assertions import Template
from cdk_custom_resource_kit import BucketObject, ObjectSource


def render(stack: Stack, source: ObjectSource) -> str:
    BucketObject(stack, "Object", bucket=aws_s3.Bucket(stack, "Bucket"), key="settings.json", source=source)
    return json.dumps(Template.from_stack(stack).to_json())


def test_none_vanishes_from_a_dict(stack: Stack) -> None:
    template = render(stack, ObjectSource.json({"theme": "dark", "proxy": None}))

    assert "theme" in template and "proxy" not in template


def test_a_serialized_none_stays(stack: Stack) -> None:
    assert r"\"proxy\": null" in render(stack, ObjectSource.string(json.dumps({"proxy": None})))


def test_none_in_a_list_is_an_error(stack: Stack) -> None:
    with pytest.raises(RuntimeError, match=r"source\.ports\[1\]"):
        render(stack, ObjectSource.json({"ports": [1, None]}))
