"""Finds the members of a union that a value may belong to, without validating it."""

from __future__ import annotations

import types
import typing
from collections.abc import Collection, Mapping
from typing import Any

from ._fields import find_annotation, is_root_model, list_field_names, list_metadata, match_fields, unwrap
from ._properties import convert_to_json
from ._wire import stringify_scalars

Config = Mapping[str, object] | None
"""The settings of the enclosing model, or None if pydantic does not parse the value."""


def is_union(hint: Any) -> bool:
    return typing.get_origin(unwrap(hint)) in (typing.Union, types.UnionType)


def list_candidates(hint: Any, value: object, config: Config) -> list[Any]:
    """Returns the members that a dict or a list may belong to. Any other type counts as a union of one.

    | the union has            | the candidates                                 |
    |--------------------------|------------------------------------------------|
    | a callable discriminator | the member whose `Tag` it returns              |
    | no tag in the value      | each member that takes a dict, or a list       |
    | a `Literal` tag          | the members that allow the value's tag, if any |
    """
    members = typing.get_args(unwrap(hint)) if is_union(hint) else (hint,)
    discriminator = _find_discriminator(hint)
    if callable(discriminator):
        return _ask_discriminator(discriminator, members, value)

    leaves = [(member, leaf) for member in members for leaf in _list_leaves(member) if _takes_shape(leaf, type(value))]
    if isinstance(value, dict):
        keys = _list_tag_keys([leaf for _, leaf in leaves], value, discriminator, config)
        leaves = [(member, leaf) for member, leaf in leaves if not keys or _is_named(leaf, value, keys, config)]
    return [member for member in members if any(member is one for one, _ in leaves)]


def _find_discriminator(hint: Any) -> object:
    """https://docs.pydantic.dev/latest/concepts/unions/#discriminated-unions"""
    found = next((one.discriminator for one in list_metadata(hint) if getattr(one, "discriminator", None)), None)
    # A `Field` can hold a `Discriminator`, which holds the name or the function.
    return getattr(found, "discriminator", found)


def _ask_discriminator(discriminator: Any, members: Collection[Any], value: object) -> list[Any]:
    try:
        tag = discriminator(value)
    except Exception:
        return []
    return [member for member in members if any(getattr(one, "tag", ...) == tag for one in list_metadata(member))]


def _list_leaves(hint: Any) -> list[Any]:
    """A member may be another union, or a root model around one."""
    kind = unwrap(hint)
    if is_root_model(kind):
        return _list_leaves(find_annotation(kind, "root"))
    return [leaf for one in typing.get_args(kind) for leaf in _list_leaves(one)] if is_union(kind) else [kind]


def _takes_shape(kind: Any, shape: type) -> bool:
    origin = typing.get_origin(kind) or kind
    if list_field_names(kind) is not None:
        return shape is dict
    if not isinstance(origin, type) or issubclass(origin, (str, bytes)) or not issubclass(origin, Collection):
        return False
    return shape is (dict if issubclass(origin, Mapping) else list)


def _list_tag_keys(kinds: list[Any], value: dict[str, object], discriminator: object, config: Config) -> set[str]:
    """Returns the properties that tell the classes apart."""
    matches = [match_fields(kind, value, config) for kind in kinds]
    if isinstance(discriminator, str):
        return {key for one in matches if (key := one.get(discriminator))}

    literals = [_read_literals(kind, value, config) for kind in kinds]
    keys = {key for one in literals for key in one if _is_tag(key, value[key], literals)}
    shared = {key for key in keys if all(key in one for one in literals)}
    # A tag that only some classes have counts unless another class takes any value for it.
    untyped = {key for one, own in zip(matches, literals, strict=True) for key in one.values() if key not in own}
    return shared or keys - untyped


def _is_tag(key: str, given: object, literals: list[dict[str, list[object]]]) -> bool:
    """A `Literal` with several values may be a choice, such as a version. Then each class must have it."""
    choices = [one[key] for one in literals if key in one]
    if any(len(allowed) == 1 for allowed in choices):
        return True
    return len(choices) == len(literals) and any(stringify_scalars(given) in allowed for allowed in choices)


def _is_named(kind: Any, value: dict[str, object], keys: set[str], config: Config) -> bool:
    tags = {key: allowed for key, allowed in _read_literals(kind, value, config).items() if key in keys}
    return bool(tags) and all(stringify_scalars(value[key]) in allowed for key, allowed in tags.items())


def _read_literals(kind: Any, value: dict[str, object], config: Config) -> dict[str, list[object]]:
    """Returns the allowed values of each property whose field is a `Literal`."""
    hints = {key: unwrap(find_annotation(kind, name)) for name, key in match_fields(kind, value, config).items() if key}
    return {
        key: [stringify_scalars(convert_to_json(one)) for one in typing.get_args(hint)]
        for key, hint in hints.items()
        if typing.get_origin(hint) is typing.Literal
    }
