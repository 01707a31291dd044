"""Compares a construct's arguments with what the handler's own parser returns for them. Only an app imports this file.

A template shows neither that a string was a date, nor which class a dict came from.
"""

from __future__ import annotations

import dataclasses
import enum
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ._cdk_spelling import has_spelling, is_url
from ._cdk_tokens import contains_token, is_token
from ._fields import find_annotation, find_key, is_model, list_field_names, match_fields
from ._properties import Parser, convert_to_json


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
    if not keys:
        return []

    if not contains_token(properties):
        return list(_pair(given, _receive(kind, properties), "properties"))

    # The class's own validators must wait for the tokens, so each field is parsed without it.
    names = {key: name for name, key in match_fields(kind, given).items()}
    fields = {key: _receive_field(kind, names[key], key, properties[key]) for key in keys if key in names}
    return list(_pair(given, fields, "properties"))


def _receive_field(kind: Any, name: str, key: str, value: object) -> object:
    if not is_model(kind):
        return _receive(find_annotation(kind, name), value)

    from pydantic import create_model

    field = kind.model_fields[name]
    definition: Any = {name: (field.annotation, field)}
    try:
        model = create_model(kind.__name__, __config__=kind.model_config, **definition)
    except Exception:
        return None
    return getattr(_receive(model, {key: value}), name, None)


def _receive(kind: Any, value: object) -> object:
    parser = Parser()
    received = parser.parse(kind, _deploy(value))
    return None if parser.issues else received


def _deploy(value: object) -> object:
    """Returns a value as a request has it. A token that is no string gets a stand-in of its type."""
    if is_token(value) and not isinstance(value, (str, list)):
        return 1 if isinstance(value, float) else "true"
    if isinstance(value, dict):
        return {key: _deploy(member) for key, member in value.items()}
    if isinstance(value, list):
        return [_deploy(element) for element in value]
    # JavaScript has one type of number.
    return int(value) if isinstance(value, float) and value.is_integer() else value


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
        for name, member in list_members(given).items():
            yield from _pair(member, getattr(received, name, None), f"{path}.{name}")


def _pair_members(given: Mapping[Any, object], received: Any, path: str) -> Iterator[Arrival]:
    """A dict may arrive as an instance or a TypedDict, whose fields can have another spelling than its keys."""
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
    return _unwrap(value.root) if getattr(type(value), "__pydantic_root_model__", False) else value


def is_instance(value: object) -> bool:
    """Whether a value is an instance of a dataclass or a model."""
    return is_model(type(value)) or dataclasses.is_dataclass(type(value))


def list_members(instance: object) -> dict[str, object]:
    fields = {name: getattr(instance, name) for name in list_field_names(type(instance)) or []}
    return {**fields, **(getattr(instance, "model_extra", None) or {})}


def _find_class(instance: object) -> object:
    """`Page[int]` is a subclass of a generic model `Page`, but the same class for its author."""
    return getattr(instance, "__pydantic_generic_metadata__", {}).get("origin") or type(instance)
