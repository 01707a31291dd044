"""Calls the author's functions for one named thing, and judges its mark, as in lambda/runtime/define/named/calls.ts."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from ._failure import RequestError, log, report_failure
from ._named_reasons import MarkKind, describe_conflict, describe_unmarked_thing, describe_unseen_mark
from ._request import Found, Request, Result
from ._response import expect_result, find_id
from ._secrets import mask_secrets
from ._wire import is_plain_mark

_CONFLICT = re.compile(
    r"already|exists|taken|conflict|duplicate|condition|in.?use(?!r)|CREATE \w+ failed|\b(?:409|412)\b", re.IGNORECASE
)
"""An error that says that something exists, as a conditional write or MySQL's `CREATE USER` does in other words.
A second delivery of the request may then have created the thing, or `find` may have missed a retained one. This is a
guess, so it only prevents a deletion."""


class _InvalidFound(RequestError):
    pass


@dataclass(frozen=True)
class Target:
    """The thing that a request's properties name."""

    functions: Mapping[str, Callable[..., object]]
    request: Request[Any]
    name: str
    """The `replace_on` values, as the ID of a new thing."""
    thing_id: str
    """The ID that its mark must show. After a switch to this form, or an edit of `replace_on`, that is not the name."""

    def bind_marks(self, found: Found | None = None) -> Request[Any]:
        """The request for the author's functions. A plain mark stays, because a rollback may restore its code."""
        is_plain = found is not None and self.classify_mark(found) == "plain"
        bound_id = None if is_plain else self.thing_id
        return replace(self.request, physical_resource_id=self.thing_id, _bound_id=bound_id, _is_named=True)

    def classify_mark(self, found: Found) -> MarkKind:
        if not found.mark:
            return "none"
        if not self.request.owns(found.mark):
            return "another owner"
        if is_plain_mark(found.mark, self.request.owner):
            return "plain"

        bound = self.bind_marks()
        return "this ID" if found.mark in (bound.owner, bound.short_owner) else "another ID"

    def is_own(self, found: Found | None) -> bool:
        """Whether the resource may change and delete a thing under this ID."""
        return found is not None and self.classify_mark(found) in ("this ID", "plain")

    def suggest_mark(self, found: Found) -> str:
        """Returns the mark for this ID, in the form that the thing has, or else in the form that fits every field."""
        bound = self.bind_marks()
        is_long = self.request.owns(found.mark) and "/" in str(found.mark)
        return bound.owner if is_long else bound.short_owner

    def find(self) -> Found | None:
        return self.request.retry_while_denied(self._find_once)

    def apply(self, found: Found | None) -> Result:
        return self._expect_result(self._call_apply(found))

    def apply_to_missing(self) -> Result:
        """Calls `apply` for a thing that `find` has not found, and then looks at what exists."""
        try:
            returned = self._call_apply(None)
        except Exception as error:
            if (sentence := self._explain_failure(error)) is None:
                raise
            raise RequestError(f"{sentence} {report_failure(error, self.functions.values())}") from None

        result = self._expect_result(returned)
        if result.pending is not None:
            return result

        # Every later request would fail for the same reason. That includes a Delete, so none must follow.
        if isinstance(problem := self.warn_unless_marked(), _InvalidFound):
            self.request._checkpoints.clear()
            raise RequestError(f'"{self.name}" was not deleted. {problem}')
        return result

    def warn_unless_marked(self) -> Exception | None:
        """Only warns, because a service may be slow to show a new thing or tag. Returns the error of `find`, if any."""
        try:
            if not self.is_own(self._find_once()):
                log.warning("%s", describe_unseen_mark(self.name))
        except Exception as error:
            cause = str(error) if isinstance(error, RequestError) else f"{type(error).__name__}: {error}"
            log.warning("%s", describe_unseen_mark(self.name, mask_secrets(cause)))
            return error
        return None

    def _find_once(self) -> Found | None:
        found = self.functions["find"](self.bind_marks())
        if found is None:
            return None

        if not isinstance(found, Found):
            raise _InvalidFound(
                "find must return Found(mark=...) if the thing exists, even without a mark, and otherwise None, "
                f"but returned {type(found).__name__}."
            )
        if not isinstance(found.mark, str | None):
            raise _InvalidFound(f"find must return the mark as a str, but returned {type(found.mark).__name__}.")
        return found

    def _call_apply(self, found: Found | None) -> object:
        return self.functions["apply"](self.bind_marks(found), found)

    def _expect_result(self, returned: object) -> Result:
        # A failure would fail the rollback as well.
        if (returned_id := find_id(returned)) not in (None, self.thing_id):
            log.warning('apply returned the ID "%s", but the thing\'s ID is "%s".', returned_id, self.thing_id)
        return replace(expect_result("apply", returned), physical_resource_id=self.thing_id)

    def _explain_failure(self, error: Exception) -> str | None:
        """Names a thing that will stay. After a conflict, it also withdraws the checkpoint."""
        is_conflict = _CONFLICT.search(f"{type(error).__name__} {error} {error.__cause__!r}") is not None
        if is_conflict:
            self.request._checkpoints.clear()

        found = None
        with suppress(Exception):
            found = self._find_once()

        if found is not None and self.classify_mark(found) == "none":
            return describe_unmarked_thing(self.name)
        return describe_conflict(self.name, has_own_mark=self.is_own(found)) if is_conflict else None
