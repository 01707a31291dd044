"""Parses the event of an invocation: CloudFormation's request, an SNS event that wraps it, or a poll."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any, Literal

from ._wire import hash_parts, list_secret_properties, parse_placeholder_id, restore_properties

RequestType = Literal["Create", "Update", "Delete"]

MAX_SERVICE_TIMEOUT_SECONDS = 3600

_TOKEN_LENGTH = 32  # AWS APIs often require client tokens of 32 to 64 characters.
_URL_VALIDITY_SECONDS = 7200


@dataclass(frozen=True)
class Poll:
    """Work that an earlier invocation has started (lambda/shared/protocol/poll.ts)."""

    physical_id: str
    pending: object
    is_new: bool


@dataclass(frozen=True, kw_only=True)
class Event:
    """A request without its `ResponseURL`, which is a secret that the handler's functions must not get."""

    request_type: RequestType
    request_id: str
    stack_id: str
    logical_id: str
    resource_type: str
    physical_id: str
    """Empty in a Create."""
    properties: dict[str, object]
    old_properties: dict[str, object]
    secret_properties: list[object] = field(repr=False)
    output_names: tuple[str, ...]
    """The outputs that the stack declares."""
    idempotency_token: str
    sent_at: float
    """When CloudFormation sent the request. Polls do not change it."""
    expires_at: float
    """When CloudFormation stops waiting for the response."""
    poll: Poll | None

    @property
    def placeholder_id(self) -> str | None:
        return parse_placeholder_id(self.physical_id, self.stack_id, self.logical_id)


def parse_event(event: Mapping[str, Any]) -> Event:
    try:
        poll = None
        if "Records" in event:
            event = json.loads(event["Records"][0]["Sns"]["Message"])
        elif event["RequestType"] == "Poll":
            poll = Poll(event["Poll"]["PhysicalResourceId"], event["Poll"]["Pending"], not event["Poll"]["Existed"])
            event = event["Request"]
        if event["RequestType"] not in ("Create", "Update", "Delete"):
            raise KeyError("RequestType")
        # A retried deployment has the same RequestId (https://github.com/aws/aws-cdk/issues/35957), but another URL.
        token = hash_parts(*(event[name] for name in ("StackId", "RequestId", "LogicalResourceId", "ResponseURL")))
        sent = event.get("ResourceProperties") or {}
        sent_at, timeout = _read_signing_time(event["ResponseURL"]), str(sent.get("ServiceTimeout"))
        return Event(
            request_type=event["RequestType"],
            request_id=event["RequestId"],
            stack_id=event["StackId"],
            logical_id=event["LogicalResourceId"],
            resource_type=event["ResourceType"],
            physical_id="" if event["RequestType"] == "Create" else event["PhysicalResourceId"],
            properties=restore_properties(sent),
            old_properties=restore_properties(event.get("OldResourceProperties") or {}),
            secret_properties=list_secret_properties(event),
            output_names=tuple(filter(None, str(sent.get("OutputNames", "")).split(","))),
            idempotency_token=token[:_TOKEN_LENGTH],
            sent_at=sent_at,
            expires_at=sent_at + (int(timeout) if timeout.isdecimal() else MAX_SERVICE_TIMEOUT_SECONDS),
            poll=poll,
        )
    except KeyError as error:
        raise ValueError(
            f"The event is not a valid CloudFormation request: {error} is missing or invalid. "
            "To call the handler in a test, use LocalResource from custom_resource_kit.testing."
        ) from None


def _read_signing_time(url: str) -> float:
    """The request has no timestamp, but the signature of its URL does (lambda/shared/protocol/deadline.ts)."""
    if date := re.search(r"[?&]X-Amz-Date=(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z", url, re.IGNORECASE):
        year, month, day, hour, minute, second = map(int, date.groups())
        return datetime(year, month, day, hour, minute, second, tzinfo=timezone.utc).timestamp()
    if expires := re.search(r"[?&]Expires=(\d+)", url):
        return int(expires[1]) - _URL_VALIDITY_SECONDS
    return time.time()
