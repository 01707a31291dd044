"""Plays CloudFormation's requests against a handler, in the process of a test."""

from __future__ import annotations

import json
import time
import uuid
from collections.abc import Callable, Mapping
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from types import GenericAlias
from typing import TYPE_CHECKING, Any, Generic, TypedDict, TypeVar, cast, overload

from ._aws_guard import reject_aws_calls
from ._cdk.conversion import Converter
from ._cdk.returned import parse_outputs
from ._handler import BaseHandler
from ._wire import NOTHING_CREATED, split_physical_id, stringify_scalar

__all__ = ["DeploymentFailed", "LocalResource", "StackStuck"]

Attributes = dict[str, str | list[str]]

# Before Python 3.13, only type checkers know a default.
if TYPE_CHECKING:
    import typing_extensions
    from typing_extensions import Unpack

    P = typing_extensions.TypeVar("P", default=object)
    Outputs = typing_extensions.TypeVar("Outputs", default=Attributes)
else:
    P, Outputs = TypeVar("P"), TypeVar("Outputs")

_DEFAULT_TIMEOUT_SECONDS = 300
_MAX_POLLS = 720  # An hour of polls, at the shortest interval.
_POLL_PAUSE_SECONDS = 0.01


class DeploymentFailed(Exception):
    """The handler has failed, and the stack has been rolled back. The message is the failure reason."""


class StackStuck(Exception):
    """A rollback or a Delete has failed. In AWS, you would have to repair the stack by hand."""


class _Options(TypedDict, total=False):
    stack_name: str
    logical_resource_id: str
    resource_type: str
    timeout: float | None
    allow_aws_credentials: bool


class LocalResource(Generic[P, Outputs]):
    """A stack with one custom resource, whose handler is a `Handler` or a `NamedHandler`.

    It sends what CloudFormation sends: a Delete after a failed Create, an Update with the old properties after a
    failed Update, and a Delete for the old thing after a replacement. It polls pending work almost without pauses,
    up to 720 times.

    Keywords take what the construct of `define_construct` takes, such as nested models, URLs, dates and sets, and are
    sent as its template has them. A pydantic model in place of all properties is sent as its own JSON.
    A `SecretStr` in that JSON is only asterisks.

    If the handler fails, `create` and `update` play the rollback, and then raise `DeploymentFailed`. If the rollback or
    `delete` fails, they raise `StackStuck`.

    :param timeout: the function's timeout in seconds, by default 300. Only if you pass it, a `NamedHandler` waits for a
        service that is slow to show a change
    :param allow_aws_credentials: whether the handler may call AWS, with the shell's credentials. Otherwise, the
        connection fails, and the method raises `RuntimeError`
    """

    if not TYPE_CHECKING:
        __class_getitem__ = classmethod(GenericAlias)

    @overload
    def __init__(self: LocalResource, handler: BaseHandler[Any, object], **options: Unpack[_Options]) -> None: ...
    @overload
    def __init__(self, handler: BaseHandler[P, Outputs], **options: Unpack[_Options]) -> None: ...
    @overload
    def __init__(self: LocalResource, handler: Callable[[Any, Any], Any], **options: Unpack[_Options]) -> None: ...
    def __init__(
        self,
        handler: Callable[[Any, Any], Any],
        *,
        stack_name: str = "LocalStack",
        logical_resource_id: str = "Resource",
        resource_type: str = "Custom::Resource",
        timeout: float | None = None,
        allow_aws_credentials: bool = False,
    ) -> None:
        self._handler, self._timeout, self._allows_aws = handler, timeout, allow_aws_credentials is True
        self._address = {
            "StackId": f"arn:aws:cloudformation:us-east-1:123456789012:stack/{stack_name}/{uuid.uuid4()}",
            "LogicalResourceId": logical_resource_id,
            "ResourceType": resource_type,
        }
        self._state: _State | None = None

    @property
    def physical_resource_id(self) -> str | None:
        """The thing's ID, which is the resource's `ref`. It is None while the resource does not exist."""
        return split_physical_id(self._state.physical_id)[0] if self._state else None

    @property
    def owner(self) -> str:
        """The resource's ownership mark, for a thing that the test creates itself."""
        return f"{self._address['StackId']}/{self._address['LogicalResourceId']}"

    @property
    def outputs(self) -> Outputs:
        """What the stack can read: an instance of the handler's outputs' class, or else strings and lists of them."""
        kind = self._handler._definition.outputs if isinstance(self._handler, BaseHandler) else None
        if kind is not None:
            return cast("Outputs", parse_outputs(kind, self._expect_state().outputs))
        return cast("Outputs", self._state.outputs if self._state else {})

    def create(self, properties: P | None = None, /, **members: object) -> Outputs:
        """Creates the resource from an instance, a dict or keyword arguments, and returns its outputs."""
        self._expect_missing()
        wanted = _merge(properties, {}, members)
        response = self._send("Create", wanted)
        if response["Status"] == "FAILED":
            self._send_or_stick("Delete", _read_state(response, wanted), after=response["Reason"])
            raise DeploymentFailed(response["Reason"])
        self._state = _read_state(response, wanted)
        return self.outputs

    def update(self, properties: P | None = None, /, **changes: object) -> Outputs:
        """Updates the resource, and returns its outputs. Pass all properties as one value, or the changes as keywords.

        A replacement is followed by the Delete for the old thing.
        """
        old, self._state = self._expect_state(), self._send_update(properties, changes)
        if self._state.physical_id != old.physical_id:
            self._clean_up(old)
        return self.outputs

    def update_and_roll_back(self, properties: P | None = None, /, **changes: object) -> Outputs:
        """Like `update`, but then another resource of the stack fails. Returns the outputs after the rollback."""
        old, new = self._expect_state(), self._send_update(properties, changes)
        if new.physical_id != old.physical_id:
            self._clean_up(new)
        elif new is not old:
            self._roll_back(old, new.properties, "another resource has failed")
        return self.outputs

    def delete(self) -> None:
        """Deletes the resource."""
        self._send_or_stick("Delete", self._expect_state())
        self._state = None

    def import_thing(self, physical_resource_id: str, properties: P | None = None, /, **members: object) -> None:
        """Starts from a resource that another handler has created, to test a move to this one. It sends no request.

        The move causes an Update even if no property changes, so `update()` without arguments then plays it.
        """
        self._expect_missing()
        self._state = _State(physical_resource_id, _merge(properties, {}, members), {}, is_imported=True)

    def _send_update(self, properties: object, changes: Mapping[str, object]) -> _State:
        old = self._expect_state()
        wanted = _merge(properties, old.properties, changes)
        if _encode(wanted) == _encode(old.properties) and not old.is_imported:
            return old
        response = self._send("Update", wanted, old.physical_id, old.properties)
        if response["Status"] == "FAILED":
            self._roll_back(old, wanted, response["Reason"])
            raise DeploymentFailed(response["Reason"])
        return _read_state(response, wanted)

    def _roll_back(self, old: _State, attempted: Mapping[str, object], reason: str) -> None:
        response = self._send_or_stick("Update", old, attempted, after=reason)
        self._state = replace(_read_state(response, old.properties), is_imported=old.is_imported)
        if self._state.physical_id != old.physical_id:
            self._clean_up(old)

    def _clean_up(self, state: _State) -> None:
        """CloudFormation would give up and complete the deployment, but a test should not pass with an orphan."""
        response = self._send("Delete", state.properties, state.physical_id)
        if response["Status"] == "FAILED":
            raise AssertionError(f'"{split_physical_id(state.physical_id)[0]}" is orphaned: {response["Reason"]}')

    def _send_or_stick(self, kind: str, state: _State, old: Mapping[str, object] | None = None, after: str = "") -> Any:
        response = self._send(kind, state.properties, state.physical_id, old)
        if response["Status"] == "FAILED":
            cause = f"\nThe stack was rolling back after: {after}" if after else ""
            raise StackStuck(f"The {kind} has failed: {response['Reason']}{cause}")
        return response

    def _send(
        self,
        kind: str,
        properties: Mapping[str, object],
        physical_id: str = "",
        old: Mapping[str, object] | None = None,
    ) -> Any:
        request = {
            **self._address,
            "RequestType": kind,
            "RequestId": str(uuid.uuid4()),
            "ResponseURL": "https://responses.invalid/",
            "ResourceProperties": _encode(properties),
            **({"PhysicalResourceId": physical_id} if physical_id else {}),
            **({} if old is None else {"OldResourceProperties": _encode(old)}),
        }
        response = self._invoke(request)
        for _ in range(_MAX_POLLS):
            if response.get("Pending") is None:
                return response
            time.sleep(_POLL_PAUSE_SECONDS)
            response = self._invoke({"RequestType": "Poll", "Poll": response, "Request": request})
        raise AssertionError(f"The {kind} is still pending after {_MAX_POLLS} polls: {response.get('Pending')!r}")

    def _invoke(self, event: object) -> Any:
        timeout = _DEFAULT_TIMEOUT_SECONDS if self._timeout is None else self._timeout
        context = _Context(time.monotonic() + timeout, may_wait=self._timeout is not None)
        with nullcontext() if self._allows_aws else reject_aws_calls():
            response = self._handler(json.loads(json.dumps(event)), context)
        if not isinstance(response, dict) or not {"Status", "PhysicalResourceId"} <= response.keys():
            raise TypeError("LocalResource takes a Handler. To test any other function, use the command line's check.")
        return response

    def _expect_state(self) -> _State:
        if self._state is None:
            raise RuntimeError("The resource does not exist. Call create() first.")
        return self._state

    def _expect_missing(self) -> None:
        if self._state is not None:
            raise RuntimeError("The resource already exists. Call update() or delete(), or use a new LocalResource.")


@dataclass(frozen=True)
class _State:
    physical_id: str
    properties: Mapping[str, object]
    outputs: Attributes
    is_imported: bool = False


@dataclass(frozen=True)
class _Context:
    """https://docs.aws.amazon.com/lambda/latest/dg/python-context.html"""

    ends_at: float
    may_wait: bool
    is_local: bool = True
    function_name: str = "local"
    function_version: str = "$LATEST"
    invoked_function_arn: str = "arn:aws:lambda:us-east-1:123456789012:function:local"
    memory_limit_in_mb: str = "128"
    aws_request_id: str = field(default_factory=lambda: str(uuid.uuid4()))
    log_group_name: str = "/aws/lambda/local"
    log_stream_name: str = "local"

    def get_remaining_time_in_millis(self) -> int:
        return max(0, int((self.ends_at - time.monotonic()) * 1000))


def _read_state(response: Mapping[str, Any], properties: Mapping[str, object]) -> _State:
    return _State(response["PhysicalResourceId"] or NOTHING_CREATED, properties, response.get("Data", {}))


def _merge(properties: Any, current: Mapping[str, object], changes: Mapping[str, object]) -> Mapping[str, object]:
    if hasattr(properties, "model_dump"):
        properties = properties.model_dump(mode="json", by_alias=True)

    base = Converter().convert(current if properties is None else properties, "properties")
    changed = Converter().convert(changes, "properties")
    if not isinstance(base, dict) or not isinstance(changed, dict):
        raise TypeError(f"The properties must be a dict or a dataclass, but are {type(properties).__name__}.")
    return base | changed


def _encode(properties: Mapping[str, object]) -> object:
    """Writes the properties as the constructs do: scalars as strings, and their types beside them."""
    sent, types = _split_types(properties, "properties")
    return {**sent, "PropertyTypes": json.dumps(types, sort_keys=True)}


def _split_types(value: object, path: str) -> tuple[Any, object]:
    if isinstance(value, dict):
        # jsii omits None from a dict, so it does not reach the handler of a Python app either.
        members = {name: _split_types(one, f"{path}.{name}") for name, one in value.items() if one is not None}
        return {name: one[0] for name, one in members.items()}, {name: one[1] for name, one in members.items()}
    if isinstance(value, list):
        elements = [_split_types(one, f"{path}[{index}]") for index, one in enumerate(value)]
        return [one[0] for one in elements], [one[1] for one in elements]
    if value is None:
        return "", None
    if not isinstance(value, (str, int, float)):
        raise TypeError(f"{path} is a {type(value).__name__}, which a template cannot contain. Pass a string.")
    return stringify_scalar(value), "" if isinstance(value, str) else False if isinstance(value, bool) else 0
