"""Finds out how `replace_on` values differ, at any depth, as lambda/runtime/things/changes.ts does."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Set
from dataclasses import dataclass
from datetime import date, time
from typing import Any, Literal

from ._fields import find_key, list_field_names, match_fields
from ._identity import Identity, list_changes
from ._properties import convert_to_json
from ._wire import stringify_scalars

Kind = Literal["added", "omitted", "respelled", "differs"]
"""`omitted` is a property without a declared default, and `respelled` a string that differs only in spelling. Whatever
else is known on both sides `differs`, and so does a dict that loses a member."""

Path = tuple[str | int, ...]


@dataclass(frozen=True)
class Change:
    """A property, or a member of one, that an Update changes."""

    kind: Kind
    names: tuple[str, str]
    """The property's name in the handler's type, and in the stack."""
    path: Path
    """The way from the property to its member."""
    now: object
    before: object
    parsed: object
    """The new value as the handler gets it, such as a date."""
    had_default: bool
    """Whether an added value takes the place of a default that the ID ignores. That may differ each time, though."""

    def is_shown_by(self, observed: Mapping[str, object] | None) -> bool:
        """Whether the properties that `read` returned show anything about an added value. They may omit a dict."""
        return observed is not None and (not self.path or self._pick(observed, self.path[:-1]) is not None)

    def is_lacked_by(self, observed: Mapping[str, object] | None) -> bool:
        """`read` may return the value as the stack passes it or as the handler gets it, under either one's name."""
        if observed is None or not self.is_shown_by(observed):
            return self.had_default

        actual = self._pick(observed, self.path)
        return not any(_may_be_same(actual, one) for one in (self.now, self.parsed or self.now))

    def _pick(self, observed: Mapping[str, object], path: Path) -> object:
        key = find_key(observed, self.names[0]) or find_key(observed, self.names[1])
        return _pick(_simplify(observed[key]), path, is_loose=True) if key else None


def list_value_changes(wanted: Identity, before: Identity) -> list[Change]:
    """Values that are parsed to the same, such as two spellings of a date, are no change."""
    return [change for name in list_changes(wanted.key, before.key) for change in _compare(wanted, before, name)]


def list_other_values(observed: Mapping[str, object], wanted: Identity) -> list[str]:
    """Lists the properties for which `read` has returned another value, under the field's or the stack's name."""
    kind, parsed = type(wanted.properties), _simplify(wanted.properties)
    passed_names = match_fields(kind, wanted.given) if list_field_names(kind) else {}

    def differs(name: str, value: object) -> bool:
        passed = passed_names.get(name) or name
        key = find_key(observed, name) or find_key(observed, passed)
        forms = (value, _simplify(wanted.given.get(passed, value)))
        return key is not None and not any(_may_be_same(_simplify(observed[key]), form) for form in forms)

    return [name for name, value in parsed.items() if differs(name, value)] if isinstance(parsed, dict) else []


def _compare(wanted: Identity, before: Identity, name: str) -> Iterator[Change]:
    """:param name: that of a field, or with `replace_on="all"`, that of the stack's property"""
    kind, event = type(wanted.properties), wanted.event
    passed_names = match_fields(kind, {**event.old_properties, **event.properties}) if list_field_names(kind) else {}
    field = next((one for one, passed in passed_names.items() if name in (one, passed)), name)
    names = (field, passed_names.get(field) or name)

    roots = [one.key.get(name) for one in (wanted, before)]
    parsed_roots = [_pick(_simplify(one.properties), (field,), is_loose=True) for one in (wanted, before)]

    def compare(path: Path) -> Iterator[Change]:
        now, old, parsed, old_parsed = (_pick(root, path) for root in (*roots, *parsed_roots))
        if now == old or (parsed is not None and parsed == old_parsed):
            return

        if isinstance(now, dict) and isinstance(old, dict):
            yield from (change for key in {**now, **old} for change in compare((*path, key)))
        elif isinstance(now, list) and isinstance(old, list) and len(now) == len(old):
            yield from (change for index in range(len(now)) for change in compare((*path, index)))
        else:
            kind = _classify(now, old, may_be_fallback=not path and parsed is None)
            yield Change(kind, names, path, now, old, parsed, had_default=old_parsed is not None)

    return compare(())


def _classify(now: object, before: object, *, may_be_fallback: bool) -> Kind:
    if now is None and may_be_fallback:
        return "omitted"
    if before is None:
        return "added"
    return "respelled" if _is_respelled(now, before) else "differs"


def _may_be_same(actual: object, wanted: object) -> bool:
    """A service may add members, reorder a list, respell a string, and return a date or a URL as a string."""
    if wanted is None or actual == wanted:
        return True
    if isinstance(actual, (list, Set)) and isinstance(wanted, (list, Set)):
        return len(actual) == len(wanted) and all(any(_may_be_same(other, one) for other in actual) for one in wanted)
    if isinstance(wanted, dict):
        return all(_may_be_same(_pick(actual, (key,), is_loose=True), one) for key, one in wanted.items())

    # One side must be a string already, because `str` gives all secrets the same mask.
    written = [one.isoformat() if isinstance(one, (date, time)) else str(one) for one in (actual, wanted)]
    return actual is not None and (isinstance(actual, str) or isinstance(wanted, str)) and _is_respelled(*written)


def _is_respelled(one: object, other: object) -> bool:
    return isinstance(one, str) and isinstance(other, str) and fold_spelling(one) == fold_spelling(other)


def fold_spelling(value: str) -> str:
    """Removes letter case, outer spaces, and the dot or slash that may end a DNS name or a URL."""
    return re.sub("[./]$", "", value.strip().lower())


def _simplify(value: object) -> object:
    return stringify_scalars(convert_to_json(value))


def _pick(value: Any, path: Path, *, is_loose: bool = False) -> object:
    """:param is_loose: whether `create_db` also matches `createDb`"""
    for key in path:
        if isinstance(value, dict) and isinstance(key, str):
            value = value.get(find_key(value, key) if is_loose else key)
        else:
            value = value[key] if isinstance(value, list) and isinstance(key, int) and key < len(value) else None
    return value
