"""The handler of a thing whose name the stack chooses, on which the author registers functions."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Generic, Literal, TypeVar, overload

from ._context import Definition
from ._handler import BaseHandler, Function, N, check_declaration, register
from ._named import NamedThings
from ._request import Found, Outputs, Request, Result

P = TypeVar("P")
R = TypeVar("R", bound=Result | None)
F = TypeVar("F", bound=Found | None)
T = TypeVar("T")
U = TypeVar("U")
C = TypeVar("C", bound=Callable[..., object])

# The value of `has_mark`. Before Python 3.13, only type checkers know a default.
if TYPE_CHECKING:
    import typing_extensions

    M = typing_extensions.TypeVar("M", default=Literal[True])
else:
    M = TypeVar("M")

Names = list[str] | tuple[str, ...]


class NamedHandler(BaseHandler[P, Outputs], Generic[P, M, Outputs]):
    """The handler of a thing that has a name. Register `find`, `apply` and `delete`.

    It never changes or deletes a thing without this resource's mark. The physical ID is the `replace_on` values, joined
    by slashes, so none may be a secret. `owner` and `short_owner` show that ID, so they change with the name.

    :param properties: a dataclass, a TypedDict or a pydantic model, as for `Handler`. Without one, they are a dict
    :param outputs: the class that you pass to `define_construct`, as for `Handler`
    :param replace_on: the properties that name the thing. Each is a string, a number or a boolean, and is required or
        has a default
    :param has_mark: whether the thing can store an ownership mark. If it cannot, `find` returns any value for a thing
        that exists, and None or False otherwise. A Create or a rename then fails if its name is taken, and a failure
        deletes nothing
    """

    @overload
    def __init__(self: NamedHandler[dict[str, Any]], *, replace_on: Names, has_mark: Literal[True] = True) -> None: ...
    @overload
    def __init__(
        self: NamedHandler[dict[str, Any], Literal[False]], *, replace_on: Names, has_mark: Literal[False]
    ) -> None: ...
    @overload
    def __init__(
        self,
        properties: type[P],
        outputs: type[Outputs] | None = None,
        *,
        replace_on: Names,
        has_mark: Literal[True] = True,
    ) -> None: ...
    @overload
    def __init__(
        self: NamedHandler[T, Literal[False]], properties: type[T], *, replace_on: Names, has_mark: Literal[False]
    ) -> None: ...
    @overload
    def __init__(
        self: NamedHandler[T, Literal[False], U],
        properties: type[T],
        outputs: type[U],
        *,
        replace_on: Names,
        has_mark: Literal[False],
    ) -> None: ...
    def __init__(
        self, properties: Any = dict, outputs: Any = None, *, replace_on: Names, has_mark: bool = True
    ) -> None:
        if isinstance(replace_on, str) or not replace_on:
            raise TypeError('replace_on must list the properties that name the thing, such as replace_on=["name"].')
        if not isinstance(has_mark, bool):
            raise TypeError(f"has_mark must be True or False, but is {has_mark!r}.")
        check_declaration(properties, outputs, replace_on)

        self._things = things = NamedThings(tuple(replace_on), has_mark=has_mark)
        super().__init__(Definition(properties, things.replace_on, named=things, outputs=outputs))
        self._definition.functions.update(
            create=things.create, update=things.update, read=things.read, delete=things.delete
        )

    @overload
    def find(self: NamedHandler[P, Literal[True], Any], function: Function[P, F]) -> Function[P, F]: ...
    @overload
    def find(self: NamedHandler[P, Literal[False], Any], function: Function[P, T]) -> Function[P, T]: ...
    def find(self, function: Function[P, T]) -> Function[P, T]:
        """Looks up the thing that the properties name, whoever owns it, and returns it as `Found`.

        Return None exactly if there is none, and let every other error through. It is retried while access is denied.
        """
        return register(self._things.functions, function, "find")

    def apply(
        self, function: Callable[[Request[P], T | None], Result[Outputs] | N]
    ) -> Callable[[Request[P], T | None], Result[Outputs] | N]:
        """Makes the thing match the properties, and stores `owner` or `short_owner` on it every time.

        A move changes the mark. If possible, store it in the call that creates the thing.

        The second argument is what `find` has returned. That thing may be half finished, so repeat every step but its
        creation. If the function fails, a new thing that already has its mark is normally deleted. If it succeeds,
        `find` must show the mark within 90 seconds.
        """
        return self._register_with_found(function, "apply")

    def delete(self, function: Callable[[Request[P], T], R]) -> Callable[[Request[P], T], R]:
        """Deletes the thing, which is the second argument. It exists, and is this resource's."""
        return self._register_with_found(function, "delete")

    def delete_unknown(self, function: Callable[[Request[P], T], R]) -> Callable[[Request[P], T], R]:
        """Like `delete`, after a Create that was killed or cancelled. The thing may be a retained one, with data."""
        if not self._things.has_mark:
            raise TypeError("Remove delete_unknown. With has_mark=False, it could delete another owner's thing.")
        self._definition.functions["delete_unknown"] = self._things.delete_unknown
        return self._register_with_found(function, "delete_unknown")

    def poll(self, function: Function[P, Result[Outputs] | N]) -> Function[P, Result[Outputs] | N]:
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
