"""What the steps of one request share: the handler's definition, and the properties as its functions get them."""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timezone
from functools import cached_property
from typing import Any

from ._adoption import parse_adoption
from ._deadline import compute_deadline
from ._event import Event
from ._failure import ResultError, report_failure
from ._identity import Identity, ReplaceOn, compute_identity, list_changes
from ._named import NamedThings
from ._request import ReadResult, Request
from ._update import LastUpdates
from ._wire import split_physical_id

_LOCAL_VARIABLE = "CUSTOM_RESOURCE_KIT_PROJECT"  # Local deployments set it.


@dataclass(frozen=True)
class Definition:
    """What a handler has declared, and what it remembers between requests."""

    properties: object
    replace_on: ReplaceOn
    functions: dict[str, Callable[..., object]] = field(default_factory=dict)
    last_updates: LastUpdates = field(default_factory=LastUpdates)
    named: NamedThings | None = None
    """Set for a `NamedHandler`, whose `functions` call those of the author."""
    outputs: type | None = None
    """A deployment only drops other outputs, because a failure could also fail the rollback."""


class Context:
    def __init__(self, definition: Definition, event: Event, lambda_context: Any) -> None:
        self.definition, self.functions, self.named = definition, definition.functions, definition.named
        self.event, self.lambda_context = event, lambda_context
        self.current_id = split_physical_id(event.physical_id)[0]
        self.adoption = parse_adoption(event)
        self.deadline = compute_deadline(lambda_context, event.expires_at)

    @cached_property
    def wanted(self) -> Identity:
        return compute_identity(
            self.event, self.event.properties, self.definition.properties, self.definition.replace_on
        )

    @cached_property
    def before(self) -> Identity:
        return compute_identity(
            self.event, self.event.old_properties, self.definition.properties, self.definition.replace_on
        )

    def name(self, function: str) -> str:
        return "apply" if "apply" in self.functions or self.named else function

    def build_request(self, thing_id: str) -> Request[Any]:
        event, is_update = self.event, self.event.request_type == "Update"
        return Request(
            request_type=event.request_type,
            request_id=event.request_id,
            stack_id=event.stack_id,
            logical_resource_id=event.logical_id,
            resource_type=event.resource_type,
            properties=self.wanted.expect_properties(),
            old_properties=self.before.properties if is_update and not self.before.issues else None,
            changed=list_changes(self.wanted.values, self.before.values) if is_update else (),
            physical_resource_id=thing_id,
            default_physical_resource_id=self.wanted.default_id,
            idempotency_token=event.idempotency_token,
            deadline=datetime.fromtimestamp(self.deadline, timezone.utc),
            lambda_context=self.lambda_context,
            _adoption=self.adoption,
            _wanted=self.wanted,
            _before=self.before,
            _may_wait=getattr(self.lambda_context, "may_wait", True) is not False,
            _is_local=getattr(self.lambda_context, "is_local", False) is True or _LOCAL_VARIABLE in os.environ,
        )

    def read(self, thing_id: str, identity: Identity) -> ReadResult | None:
        return self.call_read(replace(self.build_request(thing_id), properties=identity.expect_properties()))

    def call_read(self, request: Request[Any]) -> ReadResult | None:
        found = self.functions["read"](request) if "read" in self.functions else None
        if found is None or isinstance(found, ReadResult):
            return found
        raise ResultError(f"read must return a ReadResult or None, but returned {type(found).__name__}.")

    def report(self, error: BaseException) -> str:
        """Logs the error, and returns the failure reason, with the line of the author's function."""
        return report_failure(error, (self.named or self.definition).functions.values())
