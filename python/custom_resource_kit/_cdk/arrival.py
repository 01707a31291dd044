"""Compares a construct's arguments with what the handler's own parser returns for them. Only an app imports this file.

A template shows neither that a string was a date, nor which class a dict came from.
"""

from __future__ import annotations

import enum
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._fields import find_key, match_fields
from .._properties import convert_to_json
from .._types import is_root_model
from .conversion import is_instance, list_members
from .receiving import receive
from .spelling import has_spelling, is_url


class Arrival(NamedTuple):
    """A spelled value or an instance in the arguments, and what the handler gets in its place."""

    path: str
    given: object
    received: object
    """None if that is unknown."""

    @property
    def is_unequal_value(self) -> bool:
        if is_url(self.given) and is_url(self.received):
            # An `AnyUrl` field takes an `HttpUrl`, but pydantic also compares their classes.
            return str(self.given) != str(self.received)
        return has_spelling(self.given) and self.given != self.received

    @property
    def is_other_class(self) -> bool:
        is_comparable = is_instance(self.given) and is_instance(self.received)
        return is_comparable and _find_class(self.given) is not _find_class(self.received)


def list_arrivals(kind: Any, given: Mapping[str, object], properties: dict[str, object]) -> list[Arrival]:
    """:param properties: the JSON form of `given`"""
    keys = [key for key, member in given.items() if any(_pair(member, None, key))]
    return list(_pair(given, receive(kind, properties, keys), "properties")) if keys else []


def _pair(given: Any, received: Any, path: str) -> Iterator[Arrival]:
    given, received = _unwrap(given), _unwrap(received)
    if has_spelling(given):
        yield Arrival(path, given, received)
    elif isinstance(given, (list, tuple)):
        is_parallel = isinstance(received, Sequence) and len(received) == len(given)
        for index, element in enumerate(given):
            yield from _pair(element, received[index] if is_parallel else None, f"{path}[{index}]")
    elif isinstance(given, Mapping):
        yield from _pair_members(given, received, path)
    elif is_instance(given):
        yield Arrival(path, given, received)
        yield from _pair_members(list_members(given), received, path)


def _pair_members(given: Mapping[Any, object], received: Any, path: str) -> Iterator[Arrival]:
    """They may arrive in an instance or a TypedDict, whose fields can have another spelling than the keys."""
    members = _stringify_keys(given)
    if is_instance(received):
        names = {key: name for name, key in match_fields(type(received), members).items()}
        found = {key: getattr(received, names.get(key, key), None) for key in members}
    else:
        parsed = _stringify_keys(received) if isinstance(received, Mapping) else {}
        found = {key: parsed.get(find_key(parsed, key) or key) for key in members}

    for key, member in members.items():
        yield from _pair(member, found[key], f"{path}.{key}")


def _stringify_keys(members: Mapping[Any, object]) -> dict[str, object]:
    return {str(convert_to_json(key)): member for key, member in members.items()}


def _unwrap(value: Any) -> Any:
    if isinstance(value, enum.Enum):
        return _unwrap(value.value)
    return _unwrap(value.root) if is_root_model(type(value)) else value


def _find_class(instance: object) -> object:
    """`Page[int]` is a subclass of a generic model `Page`, but the same class for its author."""
    return getattr(instance, "__pydantic_generic_metadata__", {}).get("origin") or type(instance)
