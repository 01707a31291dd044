"""Converts `find`, `apply` and `delete` to the functions that _operation.py calls.

lambda/runtime/define/named/normalize-named.ts has the same rules, and their table.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from ._failure import RequestError, log
from ._named_reasons import (
    MarkKind,
    Obstacle,
    describe_ambiguous_name,
    describe_invalid_name,
    describe_lost_mark,
    describe_skipped_delete,
    describe_taken_name,
)
from ._named_target import Target
from ._properties import convert_to_json
from ._request import Found, ReadResult, Request, Result
from ._wire import ID_SEPARATOR, format_named_id


class NamedThings:
    def __init__(self, replace_on: tuple[str, ...]) -> None:
        self.replace_on = replace_on
        self.functions: dict[str, Callable[..., object]] = {}
        """The author's functions."""

    def create(self, request: Request[Any]) -> Result:
        """Serves a Create or a replacement."""
        target = self._expect_target(request)
        found = target.find()

        if found is None:
            # This comes first, because `apply` may hang. It deletes nothing that lacks the mark.
            request.checkpoint(target.thing_id)
            return target.apply_to_missing()

        self._expect_adoptable(target, found)
        return target.apply(found)

    def _expect_adoptable(self, target: Target, found: Found) -> None:
        """Raises unless the resource has left the thing under this very name, for example by retaining it."""
        obstacle = self._build_obstacle(target, found)
        if not target.is_own(found):
            raise RequestError(describe_taken_name(obstacle))
        if obstacle.kind != "plain" or not obstacle.changed:
            return

        # A plain mark does not show whether the thing is the current one, which the cleanup would delete.
        old = self._locate(replace(target.request, properties=target.request.old_properties))
        current = found if old is None else old.find()
        if current is not None and current.mark == found.mark:
            raise RequestError(describe_ambiguous_name(obstacle))

    def update(self, request: Request[Any]) -> Result:
        target = self._expect_target(request, request.physical_resource_id)
        found = target.find()

        if found is None:
            result = target.apply_to_missing()
            log.warning('"%s" was gone, and has been created again.', target.name)
            return result

        if not target.is_own(found):
            raise RequestError(describe_lost_mark(self._build_obstacle(target, found)))
        return target.apply(found)

    def has_new_values(self, request: Request[Any]) -> bool:
        """Whether the new properties name the current thing. It is asked only if the physical ID does not show that."""
        kind = self._find_own_mark(request)
        if kind != "plain":
            return kind == "this ID"

        # A plain mark may also be that of a retained thing, but then the old properties name the current one.
        return self._find_own_mark(replace(request, properties=request.old_properties)) is None

    def read(self, request: Request[Any]) -> ReadResult | None:
        """Reports the thing only if the resource may change it under the request's ID."""
        return None if self._find_own_mark(request) is None else ReadResult()

    def delete(self, request: Request[Any]) -> object:
        return self._remove(request, request.physical_resource_id, "delete")

    def delete_unknown(self, request: Request[Any]) -> object:
        return self._remove(request, None, "delete_unknown")

    def _remove(self, request: Request[Any], thing_id: str | None, function: str) -> object:
        target = self._locate(request, thing_id)
        found = None if target is None else target.find()

        if target is None or found is None:
            # A changed default or a skipped rollback can leave properties that do not lead to the thing.
            if thing_id is not None and (target is None or target.name != thing_id):
                log.warning('The properties name no existing thing, so "%s" may be orphaned.', thing_id)
            return None

        if target.is_own(found):
            return self.functions[function](target.bind_marks(found), found)
        log.warning("%s", describe_skipped_delete(target.name, target.classify_mark(found)))
        return None

    def poll(self, request: Request[Any]) -> object:
        is_delete = request.request_type == "Delete"
        # A pending `delete_unknown` is polled with the default ID, but its thing has the name as its ID.
        is_unknown = is_delete and request.physical_resource_id == request.default_physical_resource_id
        target = self._expect_target(request, None if is_unknown else request.physical_resource_id)

        returned = self.functions["poll"](target.bind_marks())
        is_pending = isinstance(returned, Result) and returned.pending is not None
        if not is_delete and not is_pending:
            target.warn_unless_marked()
        return returned

    def _find_own_mark(self, request: Request[Any]) -> MarkKind | None:
        """Returns None unless the properties name a thing that the resource may change under the request's ID."""
        target = self._locate(request, request.physical_resource_id)
        found = None if target is None else target.find()
        if target is None or found is None or not target.is_own(found):
            return None
        return target.classify_mark(found)

    def _locate(self, request: Request[Any], thing_id: str | None = None) -> Target | None:
        """Returns None if the properties name no thing. The ID is the name by default."""
        if missing := [f"@handler.{name}" for name in ("find", "apply", "delete") if name not in self.functions]:
            raise RequestError(f"A NamedHandler needs find, apply and delete. Register {' and '.join(missing)}.")

        name = format_named_id(list(self._read_values(request).values()))
        return None if name is None else Target(self.functions, request, name, thing_id or name)

    def _expect_target(self, request: Request[Any], thing_id: str | None = None) -> Target:
        target = self._locate(request, thing_id)
        if target is None:
            values = self._read_values(request)
            # A part of a longer name may be empty.
            invalid = next((one for one in values if format_named_id(["", values[one]]) is None), self.replace_on[0])
            raise RequestError(describe_invalid_name(invalid, values[invalid]))

        names = " and ".join(self.replace_on)
        if ID_SEPARATOR in target.thing_id:
            raise RequestError(f'{names} must not contain "{ID_SEPARATOR}", but is "{target.thing_id}".')
        return target

    def _read_values(self, request: Request[Any]) -> dict[str, object]:
        properties = convert_to_json(request.properties)
        values = properties if isinstance(properties, dict) else {}
        return {name: values.get(name) for name in self.replace_on}

    def _build_obstacle(self, target: Target, found: Found) -> Obstacle:
        changed = [name for name in self.replace_on if name in target.request.changed]
        return Obstacle(target.name, target.classify_mark(found), target.suggest_mark(found), changed)
