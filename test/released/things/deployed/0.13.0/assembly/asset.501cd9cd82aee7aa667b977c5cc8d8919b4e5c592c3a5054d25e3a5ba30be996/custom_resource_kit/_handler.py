"""The handler, on which the author registers functions."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping, Sequence
from types import GenericAlias
from typing import TYPE_CHECKING, Any, Generic, Literal, TypeVar, overload

from ._context import Context, Definition
from ._event import ADDRESS, parse_event, unwrap_request
from ._fields import list_field_names
from ._identity import ReplaceOn
from ._operation import Operation
from ._outcome import FAILURES, fail_unexpectedly
from ._properties import list_unknown_types
from ._request import Outputs, ReadResult, Request, Result
from ._response import Response
from ._secrets import register_secret

P = TypeVar("P")
R = TypeVar("R", bound=Result | None)
# A bound cannot name the outputs' class. In `Result[Outputs] | N`, a function that never returns None keeps its type.
N = TypeVar("N", bound=None)
T = TypeVar("T")
C = TypeVar("C", bound=Callable[..., object])

Function = Callable[[Request[P]], T]
Names = list[str] | tuple[str, ...] | Literal["all"]

_MAX_REMEMBERED_RESPONSES = 100


class BaseHandler(Generic[P, Outputs]):
    """What Lambda calls."""

    if not TYPE_CHECKING:
        # `Generic` would require the arguments that have a default.
        __class_getitem__ = classmethod(GenericAlias)

    def __init__(self, definition: Definition) -> None:
        self._definition = definition
        self._responses: dict[object, Response] = {}

    def __call__(self, event: Mapping[str, Any], context: Any) -> dict[str, Any]:
        request = unwrap_request(event)
        if event.get("RequestType") == "Poll":
            return self._respond(request, event["Poll"], context)

        # Lambda may deliver an event twice: https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
        key = tuple(request.get(name) for name in (*ADDRESS, "RequestType", "PhysicalResourceId"))
        if key not in self._responses:
            self._responses[key] = self._respond(request, None, context)
        if len(self._responses) > _MAX_REMEMBERED_RESPONSES:
            del self._responses[next(iter(self._responses))]
        return self._responses[key]

    def _respond(self, request: Mapping[str, Any], poll: Mapping[str, Any] | None, context: Any) -> Response:
        operation, response = None, None
        try:
            event = parse_event(request, poll)
            for secret in event.secret_properties:
                register_secret(secret)

            operation = Operation(Context(self._definition, event, context))
            response = operation.run()
            if not (poll and poll.get("MayRespond")):
                return response

            # It is loaded late, to keep it out of the function's cold start.
            from ._send import send_secret_outputs

            is_sent = send_secret_outputs(response, request, event.expires_at, context)
            return {"answered": True} if is_sent else response
        except FAILURES as error:
            return response or fail_unexpectedly(error, request, operation.outcome if operation else None)


class Handler(BaseHandler[P, Outputs]):
    """The handler of a Lambda function. Register `apply`, or `create` and `update`, and whatever else you need.

    A field of a dataclass or a TypedDict can be a `str`, `int`, `float`, `bool`, `Literal` or `Enum`, a list, tuple or
    dict of these, a union, or another such class. `"30"` and `"false"` are converted for an `int` or `bool` field.
    To check more, raise `ValueError` in `__post_init__`. For other types, such as dates, use pydantic.

    :param properties: a dataclass, a TypedDict or a pydantic model. Without one, the properties are a dict
    :param outputs: the class that you pass to `define_construct`. Type checkers then require a `Result[MyOutputs]`, and
        `LocalResource` returns an instance
    :param replace_on: the properties whose change requires a new thing, or "all" if every change does. Setting a
        property to its default is not a change, except with "all"
    """

    @overload
    def __init__(self: Handler[dict[str, Any]], *, replace_on: Names = ()) -> None: ...
    @overload
    def __init__(
        self, properties: type[P], outputs: type[Outputs] | None = None, *, replace_on: Names = ()
    ) -> None: ...
    def __init__(self, properties: Any = dict, outputs: Any = None, *, replace_on: Names = ()) -> None:
        check_declaration(properties, outputs, replace_on)
        names: ReplaceOn = "all" if isinstance(replace_on, str) else tuple(replace_on)
        super().__init__(Definition(properties, names, outputs=outputs))

    def apply(self, function: Function[P, Result[Outputs] | N]) -> Function[P, Result[Outputs] | N]:
        """Makes the thing match the properties, whether or not it exists. It serves Creates, Updates and rollbacks."""
        return self._register(function, "apply", "create", "update")

    def create(self, function: Function[P, Result[Outputs] | N]) -> Function[P, Result[Outputs] | N]:
        """Creates a thing, for a Create or a replacement."""
        return self._register(function, "create")

    def update(self, function: Function[P, Result[Outputs] | N]) -> Function[P, Result[Outputs] | N]:
        """Makes the existing thing match the properties, for an Update or a rollback."""
        return self._register(function, "update")

    def delete(self, function: Function[P, R]) -> Function[P, R]:
        """Deletes the thing, and must succeed if it is gone. It is never called for a Create that created nothing."""
        return self._register(function, "delete")

    def delete_unknown(self, function: Function[P, R]) -> Function[P, R]:
        """Cleans up after a Create that was interrupted or cancelled. The request has the default ID."""
        return self._register(function, "delete_unknown")

    def poll(self, function: Function[P, Result[Outputs] | N]) -> Function[P, Result[Outputs] | N]:
        """Checks work that another function has reported as `pending`. The provider needs a total timeout."""
        return self._register(function, "poll")

    def read(self, function: Function[P, ReadResult[Outputs] | N]) -> Function[P, ReadResult[Outputs] | N]:
        """Looks up the thing by `physical_resource_id`, and returns None if it does not exist.

        It is called if `update` has failed, if the ID does not show the thing's `replace_on` values, if the stack adds
        such a value, and before a replacement that may get the default ID. It may get the new or the old properties.

        If it finds nothing under the default ID with either, a thing with that ID counts as new, and is deleted after a
        failure. That does not apply if it has called `owns`, because the thing may only lack its mark.
        """
        return self._register(function, "read")

    def _register(self, function: Function[P, T], *names: str) -> Function[P, T]:
        return register(self._definition.functions, function, *names)


def register(functions: dict[str, Callable[..., object]], function: C, *names: str) -> C:
    if taken := [name for name in names if name in functions]:
        note = " apply counts as create and update." if {"create", "update"} & set(names) else ""
        raise TypeError(f"The handler already has a function for {taken[0]}.{note}")
    # Calling such a function would run none of its code.
    if inspect.iscoroutinefunction(function) or inspect.isgeneratorfunction(function):
        raise TypeError(f"{names[0]} must be a plain function. Call asynchronous code with asyncio.run().")
    functions.update(dict.fromkeys(names, function))
    return function


def check_declaration(properties: Any, outputs: object, replace_on: Sequence[str]) -> None:
    fields = list_field_names(properties) if isinstance(properties, type) else None
    if fields is None and getattr(properties, "__origin__", properties) is not dict:
        raise TypeError(f"The properties must be a dataclass, a TypedDict or a pydantic 2 model, but are {properties}.")
    if outputs is not None and (not isinstance(outputs, type) or list_field_names(outputs) is None):
        raise TypeError(f"The outputs must be a dataclass, a TypedDict or a pydantic 2 model, but are {outputs}.")
    if unknown := list_unknown_types(properties):
        raise TypeError(f"{'; '.join(unknown)}.")
    if isinstance(replace_on, str):
        if replace_on != "all":
            raise TypeError(f'replace_on must be a list of names, or "all". Write replace_on=["{replace_on}"].')
    elif fields is not None and (unknown := [name for name in replace_on if name not in fields]):
        raise TypeError(f"replace_on lists {', '.join(unknown)}, but {properties.__name__} has {', '.join(fields)}.")
