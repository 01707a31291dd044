"""Distinguishes things by their `replace_on` values, which their physical IDs show.

The rollback of a failed replacement looks like another replacement, and the ID is the only state that CloudFormation
hands back. An ID shows the values in one of three ways, as in lambda/runtime/things/thing.ts:

    bob                      the value of the only `replace_on` property
    User-51ab33cd9c1eaa07    the default ID
    u-17~~51ab33cd           any other ID, with the first half of the default ID's digits
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Literal

from ._event import Event
from ._failure import RequestError
from ._fields import list_field_names, match_fields
from ._outdated import OutdatedParser
from ._properties import Parser, convert_to_json
from ._walk import Node
from ._wire import (
    ID_SEPARATOR,
    MAX_PHYSICAL_ID_BYTES,
    count_json_bytes,
    hash_parts,
    parse_placeholder_id,
    split_physical_id,
    stringify_scalars,
    write_canonical_json,
)

ReplaceOn = tuple[str, ...] | Literal["all"]


@dataclass(frozen=True)
class Identity:
    """The new or the old properties of a request, and the thing that they describe."""

    event: Event
    replace_on: ReplaceOn
    kind: object
    given: Mapping[str, object]
    """The properties as the stack passes them."""
    properties: Any
    issues: list[str]
    ignored: list[str]
    values: dict[str, object]
    """All properties, in a form that can be compared."""
    unreadable: list[str]
    """The paths of an older version's values that have no certain class."""

    @cached_property
    def key(self) -> dict[str, object]:
        """The `replace_on` values."""
        return {
            name: value for name, value in self.values.items() if self.replace_on == "all" or name in self.replace_on
        }

    @cached_property
    def default_id(self) -> str:
        digest = hash_parts(self.event.stack_id, self.event.logical_id, write_canonical_json(self.key))
        return f"{self.event.logical_id}-{digest[:16]}"

    @property
    def _fingerprint(self) -> str:
        return self.default_id[-16:-8]

    def expect_properties(self) -> Any:
        """Returns them for a function, which would skip a plain dict, or take it for another class."""
        if self.unreadable:
            raise RequestError(
                f"Cannot determine the class of {', '.join(self.unreadable)}, so the handler was not called. Restore "
                "the class that the stack passed, or make its new fields optional. If you cannot deploy that, delete "
                "the thing yourself, and retain the resource."
            )
        return self.properties

    def is_given(self, name: str) -> bool:
        """Whether the stack passes a property. Otherwise it has its default."""
        return self._find_key(name) in self.given

    def parse_with(self, values: Mapping[str, object]) -> Any:
        """Returns the properties as they would be if the stack passed these values."""
        given = {**self.given, **{self._find_key(name): value for name, value in values.items()}}
        return compute_identity(self.event, given, self.kind, self.replace_on).expect_properties()

    def _find_key(self, name: str) -> str:
        return (list_field_names(self.kind) and match_fields(self.kind, self.given).get(name)) or name

    def is_shown_by(self, physical_id: str) -> bool:
        """Whether a physical ID shows that its thing was created with these values."""
        return self._is_name(physical_id) or split_physical_id(physical_id)[1] == self._fingerprint

    def is_named(self, thing_id: str) -> bool:
        """Whether an ID is one of these values. Case is ignored, because some services convert names to lower case."""
        return any(isinstance(value, str) and value.lower() == thing_id.lower() for value in self.key.values())

    def format_physical_id(self, thing_id: str) -> str:
        """Builds the ID that CloudFormation receives for a new thing."""
        if ID_SEPARATOR in thing_id or parse_placeholder_id(thing_id, self.event.stack_id, self.event.logical_id):
            raise RequestError(
                f'physical_resource_id must not contain "{ID_SEPARATOR}" or look like the placeholder ID of a failed '
                f'Create, but is "{thing_id}".'
            )
        is_enough = not self.replace_on or thing_id == self.default_id or self._is_name(thing_id)
        physical_id = thing_id if is_enough else thing_id + ID_SEPARATOR + self._fingerprint
        if (size := count_json_bytes(physical_id) - len('""')) > MAX_PHYSICAL_ID_BYTES:
            raise RequestError(
                f"The physical ID has {size} bytes, but the limit is {MAX_PHYSICAL_ID_BYTES}. "
                "Return a shorter physical_resource_id."
            )
        return physical_id

    def _is_name(self, physical_id: str) -> bool:
        return self.replace_on != "all" and len(self.replace_on) == 1 and list(self.key.values()) == [physical_id]


def compute_identity(event: Event, given: Mapping[str, object], kind: object, replace_on: ReplaceOn) -> Identity:
    try:
        return _parse_identity(event, given, kind, replace_on)
    except RecursionError:
        # As invalid properties, they do not fail the rollback that follows.
        unreadable = ["properties"] if list_field_names(kind) else []
        return Identity(event, replace_on, kind, given, given, ["they are nested too deeply"], [], {}, unreadable)


def _parse_identity(event: Event, given: Mapping[str, object], kind: object, replace_on: ReplaceOn) -> Identity:
    parser, outdated, node = Parser(), OutdatedParser(), Node(kind, given)
    properties = parser.parse(node)
    if parser.issues:
        properties = outdated.parse(node)

    # An outdated part of a model counts as the stack passes it. Its ID then shows neither values, so `read` decides
    # whether a new field replaces the thing.
    paths = [f"{path}.".replace("[", ".") for path in outdated.rejected]
    rejected = [one.field.name for one in node.children if any(path.startswith(f"{one.path}.") for path in paths)]

    # With "all", defaults do not count. Otherwise each new field with a default would change the values of all things.
    parsed = convert_to_json(given if replace_on == "all" else properties)
    members = parsed.items() if isinstance(parsed, dict) else ()
    values = {
        name: stringify_scalars(one if _is_json(one) and name not in rejected else _find_given(given, name, kind))
        for name, one in members
    }
    return Identity(
        event, replace_on, kind, given, properties, parser.issues, parser.ignored, values, outdated.unreadable
    )


def list_changes(now: Mapping[str, object], before: Mapping[str, object]) -> tuple[str, ...]:
    return tuple(
        name for name in {**now, **before} if (name in now, now.get(name)) != (name in before, before.get(name))
    )


def _is_json(value: object) -> bool:
    try:
        json.dumps(value, allow_nan=False)
    except (TypeError, ValueError):
        return False
    return True


def _find_given(given: Mapping[str, object], name: str, kind: Any) -> object:
    """The stack's value, for a field that has been converted to something else, such as a date or a SecretStr."""
    key = match_fields(kind, given).get(name)
    return None if key is None else given[key]
