"""Builders for the tests that need an event which LocalResource does not send."""

import uuid
from types import SimpleNamespace
from typing import Any

STACK_ID = "arn:aws:cloudformation:eu-west-1:123456789012:stack/shop/0f1e2d3c"
CONTEXT = SimpleNamespace(get_remaining_time_in_millis=lambda: 30_000)


def an_event(request_type: str, properties: dict[str, Any], **members: object) -> dict[str, Any]:
    return {
        "RequestType": request_type,
        "RequestId": str(uuid.uuid4()),
        "StackId": STACK_ID,
        "LogicalResourceId": "Thing",
        "ResourceType": "Custom::Thing",
        "ResponseURL": "https://responses.invalid/key?Signature=top-secret",
        "ResourceProperties": properties,
        **members,
    }
