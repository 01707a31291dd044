"""Builds the value that the function returns to the responder (lambda/responder/relayed-response.ts).

The responder checks the same limits, but only this side can still delete a new thing if its result is invalid.
"""

from __future__ import annotations

import json
import math
import time
from collections.abc import Iterator

from ._event import MAX_SERVICE_TIMEOUT_SECONDS, Event
from ._failure import RequestError, ResultError, log
from ._fields import list_field_names
from ._properties import convert_to_json
from ._request import Result
from ._secret_outputs import has_secret_output
from ._secrets import secret_strings
from ._wire import MAX_RESPONSE_BYTES, count_json_bytes, stringify_scalar

Response = dict[str, object]

_LAST_POLL_RESERVE_SECONDS = 30


def find_id(returned: object) -> str | None:
    """A number is converted, because failing here would lose the ID of a thing that exists."""
    thing_id = returned.physical_resource_id if isinstance(returned, Result) else None
    return None if thing_id in (None, "") else str(thing_id)


def expect_result(name: str, returned: object) -> Result:
    if returned is None or isinstance(returned, Result):
        return returned or Result()

    message = (
        f"{name} must return a Result or None, but returned {type(returned).__name__}. "
        "Write Result(physical_resource_id=..., outputs=...)."
    )
    fields = returned if isinstance(returned, dict) else {}
    is_pending = "pending" in fields or "Pending" in fields or fields.get("IsComplete") is False
    may_be_unfinished = is_pending or fields.get("Status") == "FAILED"
    raise RequestError(message) if may_be_unfinished else ResultError(message)


def build_success(event: Event, physical_id: str, result: Result, kind: type | None, *, is_new: bool) -> Response:
    """:param kind: the outputs' class, if the handler declares one
    :param is_new: whether this request is known to have created the thing. Any other must survive a failed poll
    """
    response: Response = {"Status": "SUCCESS", "PhysicalResourceId": physical_id}
    copied = {"RequestId": event.request_id, "StackId": event.stack_id, "LogicalResourceId": event.logical_id}
    if result.pending is not None:
        response |= {"Pending": _expect_json(result.pending), "Existed": not is_new}
        _expect_time_to_poll(event, result.pending)
        if count_json_bytes({**response, **copied}) > MAX_RESPONSE_BYTES:
            raise RequestError(
                f"The pending state has {count_json_bytes(response['Pending'])} bytes, but the limit is 2.5 KB. "
                "Store large values in S3 or SSM, and return their location."
            )
    elif event.request_type != "Delete":
        if not isinstance(result.no_echo, bool):
            raise ResultError(f"no_echo must be True or False, but is {result.no_echo!r}.")
        data = flatten(result.outputs)
        if kind is not None:
            # An instance of a subclass may have private fields, which no typed test would show.
            known = {*(list_field_names(kind) or ()), *event.output_names}
            data = {name: value for name, value in data.items() if known & {name, name.partition(".")[0]}}
        # This is no failure, because the template may not read them. If it does, CloudFormation fails the stack.
        omitted = [name for name in event.output_names if name not in data]
        if missing := [name for name in omitted if not _is_optional(result.outputs, name)]:
            got = f"only {', '.join(data)}" if data else "no outputs"
            log.warning("The stack declares the outputs %s, but the handler returned %s.", ", ".join(missing), got)
        response |= {"NoEcho": result.no_echo or has_secret_output(data, list(secret_strings)), "Data": data}
        if (size := count_json_bytes({**response, **copied})) > MAX_RESPONSE_BYTES:
            sizes = ", ".join(f"{name} ({count_json_bytes(value)})" for name, value in data.items())
            raise ResultError(
                f"The response has {size} bytes, but the limit is {MAX_RESPONSE_BYTES}. Store large outputs in S3 or "
                f"SSM, and return their location. The outputs and their sizes in bytes are: {sizes}."
            )
    return response


def _is_optional(outputs: object, name: str) -> bool:
    """Whether an output is a field of a dataclass or a model that is None, or is inside such a field."""
    field, _, rest = name.partition(".")
    if field not in (list_field_names(type(outputs)) or ()):
        return False
    value = getattr(outputs, field, None)
    return value is None or _is_optional(value, rest)


def _expect_time_to_poll(event: Event, pending: object) -> None:
    """The responder has the same limit (lambda/shared/protocol/poll.ts), but it cannot delete a new thing."""
    allowed, elapsed = event.expires_at - event.sent_at, time.time() - event.sent_at
    if elapsed < allowed - min(_LAST_POLL_RESERVE_SECONDS, allowed / 5):
        return
    duration = f"{elapsed:.1f} s" if elapsed < 120 else f"{elapsed / 60:.1f} min"
    advice = "Increase the provider's total timeout, or the resource's service timeout."
    if allowed >= MAX_SERVICE_TIMEOUT_SECONDS:
        advice = "CloudFormation waits for one hour at most."
    raise RequestError(f"{event.request_type} timed out after {duration}, pending {json.dumps(pending)}. {advice}")


def flatten(outputs: object) -> dict[str, str | list[str]]:
    """Converts outputs to the form that CloudFormation reads, as lambda/shared/protocol/flatten.ts does."""
    members = convert_to_json({} if outputs is None else outputs)
    if not isinstance(members, dict):
        raise ResultError(f"outputs must be a dict, a dataclass or a pydantic model, but is {type(outputs).__name__}.")
    data: dict[str, str | list[str]] = {}
    for name, value in _list_leaves(members):
        if name in data or "" in name.split("."):
            raise ResultError(f'The output "{name}" occurs twice, or has an empty part between dots. Rename it.')
        data[name] = [_stringify(one, name) for one in value] if isinstance(value, list) else _stringify(value, name)
    return data


def _list_leaves(members: dict[str, object], prefix: str = "") -> Iterator[tuple[str, object]]:
    for name, value in members.items():
        if isinstance(value, dict):
            yield from _list_leaves(value, f"{prefix}{name}.")
        elif value is not None:
            yield prefix + name, value


def _stringify(value: object, name: str) -> str:
    if isinstance(value, (str, int)) or (isinstance(value, float) and math.isfinite(value)):
        return stringify_scalar(value)
    raise ResultError(
        f'The output "{name}" has an unsupported value of type {type(value).__name__}. Return a string, number or '
        "boolean, a list of these, or a dict. Convert other values with str() or json.dumps()."
    )


def _expect_json(pending: object) -> object:
    try:
        return json.loads(json.dumps(pending, allow_nan=False))
    except (TypeError, ValueError) as error:
        raise RequestError(f"pending must be a JSON value. {error}.") from None
