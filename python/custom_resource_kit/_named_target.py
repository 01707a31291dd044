"""Calls the author's functions for one named thing, and judges its mark, as in lambda/runtime/define/named/calls.ts."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from ._failure import RequestError, log
from ._named_reasons import MarkKind
from ._request import Found, Request, Result
from ._response import expect_result, find_id
from ._wire import ADOPT, ADOPTED, MOVED_FROM, OLD_IS_RETAINED, SHARED, bind_mark, is_mark, is_plain_mark, shorten_mark


class InvalidFound(RequestError):
    pass


@dataclass(frozen=True)
class Existing:
    """A thing that `find` has found."""

    found: object
    """The result of `find`, for the author's other functions."""
    mark: str | None
    kind: MarkKind
    is_own: bool
    """Whether the resource may change the thing under the target's ID, and unless it is shared, delete it."""


@dataclass(frozen=True)
class Target:
    """The thing that a request's properties name."""

    functions: Mapping[str, Callable[..., object]]
    replace_on: tuple[str, ...]
    has_mark: bool
    request: Request[Any]
    name: str
    """The `replace_on` values, as the ID of a new thing."""
    thing_id: str
    """The ID that its mark must show. After a switch to this form, or an edit of `replace_on`, that is not the name."""

    @property
    def changed(self) -> list[str]:
        """The `replace_on` properties that the request changes."""
        return [name for name in self.replace_on if name in self.request.changed]

    @property
    def is_named_by_id(self) -> bool:
        """Whether the physical ID shows that its thing has this name. Without a mark, nothing else can."""
        wanted = self.request._wanted
        return self.thing_id == self.name or wanted.is_shown_by(wanted.event.physical_id)

    def bind_marks(self, mark: str | None = None) -> Request[Any]:
        """The request for the author's functions. lambda/runtime/define/named/marks.ts has the rules."""
        request = replace(self.request, physical_resource_id=self.thing_id, _is_named=True)
        if is_plain_mark(mark, request.owner):
            return request

        predecessor = self._find_predecessor(mark)
        is_shared = predecessor or (self._is_bound(mark, request.owner, SHARED) and not self._adds_adopt)
        unshared = ADOPTED if ADOPT in request._wanted.event.declared else ""
        return replace(request, _predecessor=predecessor, _bound_id=self.thing_id + (SHARED if is_shared else unshared))

    def _classify_mark(self, mark: str | None) -> MarkKind:
        if not mark:
            return "none"

        # The Update that removes a declaration still needs it, but not for the thing of another name.
        owner, event = self.request.owner, self.request._wanted.event
        either = event.declared if self.changed else event.declared + event.old_declared
        if any(self._is_bound(mark, holder, SHARED) for holder in (owner, *self._list_predecessors(either))):
            return "shared"
        if self._is_bound(mark, owner, ADOPTED):
            return "shared" if ADOPT in either else "none"

        if not self.request.owns(mark):
            return "another owner"
        if is_plain_mark(mark, owner):
            return "plain"
        return "this ID" if self._is_bound(mark, owner, "") else "another ID"

    def may_take(self, mark: str | None = None) -> bool:
        """Whether the stack declares that the resource takes a thing with this mark."""
        if not self.has_mark and self.request.request_type == "Create":
            return OLD_IS_RETAINED in self.request._wanted.event.declared
        if is_mark(mark) and not self.request.owns(mark):
            return self._find_predecessor(mark) is not None
        return self._adds_adopt

    @property
    def is_moving(self) -> bool:
        """The Update that removes `movedFrom` counts, too, because its cleanup would still skip the shared thing."""
        event = self.request._wanted.event
        return any(entry.startswith(MOVED_FROM) for entry in event.declared + event.old_declared)

    @property
    def _adds_adopt(self) -> bool:
        event = self.request._wanted.event
        return ADOPT in event.declared and ADOPT not in event.old_declared

    def _find_predecessor(self, mark: str | None) -> str | None:
        event = self.request._wanted.event
        if self.request.request_type == "Update" and self._is_bound(mark, self.request.owner, ""):
            added = tuple(entry for entry in event.declared if entry not in event.old_declared)
            return next(iter(self._list_predecessors(added)), None)

        declared = self._list_predecessors(event.declared)
        return next((one for one in declared for end in ("", SHARED, ADOPTED) if self._is_bound(mark, one, end)), None)

    def _list_predecessors(self, declared: tuple[str, ...]) -> list[str]:
        addresses = [entry.removeprefix(MOVED_FROM) for entry in declared if entry.startswith(MOVED_FROM)]
        return [f"{self.request.stack_id.split('/')[0]}/{one.replace('/', '/uuid/', 1)}" for one in addresses]

    def _is_bound(self, mark: str | None, holder: str, suffix: str) -> bool:
        return mark in [bind_mark(plain, self.thing_id + suffix) for plain in (holder, shorten_mark(holder))]

    def suggest_mark(self, mark: str | None) -> str:
        """Returns the mark for this ID, in the form that the thing has, or else in the form that fits every field."""
        bound = self.bind_marks()
        is_long = self.request.owns(mark) and "/" in str(mark)
        return bound.owner if is_long else bound.short_owner

    def find(self) -> Existing | None:
        return self.request.retry_while_denied(self.find_once)

    def find_once(self) -> Existing | None:
        found = self.functions["find"](self.bind_marks())
        if found is None:
            return None
        if not self.has_mark:
            return None if found is False else Existing(found, None, "none", self.is_named_by_id)

        mark = _parse_mark(found)
        kind = self._classify_mark(mark)
        return Existing(found, mark, kind, kind in ("this ID", "plain", "shared"))

    def apply(self, existing: Existing | None) -> Result:
        return self.expect_result(self.call_apply(existing))

    def call_apply(self, existing: Existing | None) -> object:
        mark, found = (existing.mark, existing.found) if existing else (None, None)
        return self.functions["apply"](self.bind_marks(mark), found)

    def expect_result(self, returned: object) -> Result:
        # A failure would fail the rollback as well.
        if (returned_id := find_id(returned)) not in (None, self.thing_id):
            log.warning('apply returned the ID "%s", but the thing\'s ID is "%s".', returned_id, self.thing_id)
        return replace(expect_result("apply", returned), physical_resource_id=self.thing_id)


def _parse_mark(found: object) -> str | None:
    if not isinstance(found, Found):
        raise InvalidFound(
            "find must return Found(mark=...) if the thing exists, even without a mark, and otherwise None, "
            f"but returned {type(found).__name__}. If the thing has no place for a mark, declare has_mark=False."
        )
    if not isinstance(found.mark, str | None):
        raise InvalidFound(f"find must return the mark as a str, but returned {type(found.mark).__name__}.")
    return found.mark
