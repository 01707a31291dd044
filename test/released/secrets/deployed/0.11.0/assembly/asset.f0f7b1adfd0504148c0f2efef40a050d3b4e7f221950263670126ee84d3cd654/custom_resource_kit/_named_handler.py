"""The handler of a thing whose name the stack chooses, on which the author registers functions."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any, Generic, TypeVar, overload

from ._context import Definition
from ._handler import BaseHandler, check_declaration, register
from ._named import NamedThings
from ._request import Found, Request, Result

P = TypeVar("P")
R = TypeVar("R", bound=Result | None)
F = TypeVar("F", bound=Found | None)
T = TypeVar("T", bound=Found)
C = TypeVar("C", bound=Callable[..., object])

Names = list[str] | tuple[str, ...]


class NamedHandler(BaseHandler, Generic[P]):
    """The handler of a thing that has a name, and can store an ownership mark. Register `find`, `apply` and `delete`.

    It never changes or deletes a thing without this resource's mark. The physical ID is the `replace_on` values, joined
    by slashes, so none may be a secret. `owner` and `short_owner` show that ID, so they change with the name.

    :param properties: a dataclass, a TypedDict or a pydantic model, as for `Handler`. Without one, they are a dict
    :param replace_on: the properties that name the thing. Each is a string, a number or a boolean, and is required or
        has a default
    """

    @overload
    def __init__(self: NamedHandler[dict[str, Any]], *, replace_on: Names) -> None: ...
    @overload
    def __init__(self, properties: type[P], *, replace_on: Names) -> None: ...
    def __init__(self, properties: Any = dict, *, replace_on: Names) -> None:
        if isinstance(replace_on, str) or not replace_on:
            raise TypeError('replace_on must list the properties that name the thing, such as replace_on=["name"].')
        check_declaration(properties, replace_on)

        self._things = things = NamedThings(tuple(replace_on))
        super().__init__(Definition(properties, things.replace_on, named=things))
        self._definition.functions.update(
            create=things.create, update=things.update, read=things.read, delete=things.delete
        )

    def find(self, function: Callable[[Request[P]], F]) -> Callable[[Request[P]], F]:
        """Looks up the thing that the properties name, whoever owns it, and returns it as `Found`.

        Return None exactly if there is none, and let every other error through. It is retried while access is denied.
        """
        return register(self._things.functions, function, "find")

    def apply(self, function: Callable[[Request[P], F | None], R]) -> Callable[[Request[P], F | None], R]:
        """Makes the thing match the properties, and stores `owner` or `short_owner` on it, if possible at creation.

        The second argument is what `find` has returned. That thing may be half finished, so repeat every step but its
        creation. If the function fails, a new thing that already has its mark is normally deleted.
        """
        return self._register_with_found(function, "apply")

    def delete(self, function: Callable[[Request[P], T], R]) -> Callable[[Request[P], T], R]:
        """Deletes the thing, which is the second argument. It exists, and has this resource's mark."""
        return self._register_with_found(function, "delete")

    def delete_unknown(self, function: Callable[[Request[P], T], R]) -> Callable[[Request[P], T], R]:
        """Like `delete`, after a Create that was killed or cancelled. The thing may be a retained one, with data."""
        self._definition.functions["delete_unknown"] = self._things.delete_unknown
        return self._register_with_found(function, "delete_unknown")

    def poll(self, function: Callable[[Request[P]], R]) -> Callable[[Request[P]], R]:
        """Checks work that another function has reported as `pending`. The provider needs a total timeout."""
        self._definition.functions["poll"] = self._things.poll
        return register(self._things.functions, function, "poll")

    def _register_with_found(self, function: C, name: str) -> C:
        """Otherwise a `delete` from a `Handler` would fail only when the stack is deleted."""
        try:
            inspect.signature(function, follow_wrapped=False).bind(None, None)
        except TypeError:
            raise TypeError(f"{name} must take the request and what find has returned: (request, found).") from None
        return register(self._things.functions, function, name)
