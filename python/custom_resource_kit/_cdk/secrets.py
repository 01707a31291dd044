"""Finds the plain values that a handler would parse as pydantic's secrets. Only an app imports this file."""

from __future__ import annotations

import typing
from collections.abc import Iterator
from typing import Any

from .._fields import find_alias, find_hint, find_key, is_root_model, list_field_names, match_fields, unwrap
from .._unions import Config, is_union, list_candidates
from .tokens import has_literal


def list_plain_secrets(kind: Any, properties: dict[str, object]) -> list[str]:
    """Returns their paths.

    :param properties: the JSON for the template
    """
    return list(dict.fromkeys(_search(kind, properties, "properties", None)))


def _search(hint: Any, value: object, path: str, config: Config) -> Iterator[str]:
    kind = unwrap(hint)
    if not has_literal(value):
        return

    if _is_secret(kind):
        if _takes(kind, value):
            yield path
    elif is_root_model(kind):
        yield from _search(find_hint(kind, "root"), value, path, kind.model_config)
    elif is_union(kind):
        for member in _list_members(hint, value, config):
            yield from _search(member, value, path, config)
    elif isinstance(value, list):
        yield from _search_elements(kind, value, path, config)
    elif isinstance(value, dict) and list_field_names(kind) is not None:
        yield from _search_fields(kind, value, path, getattr(kind, "model_config", config))
    elif isinstance(value, dict):
        yield from _search_mapping(kind, value, path, config)


def _is_secret(kind: Any) -> bool:
    """A user's own class may have such a method, too, which reads a secret by its ARN."""
    return hasattr(typing.get_origin(kind) or kind, "get_secret_value") and list_field_names(kind) is None


def _takes(secret: Any, value: object) -> bool:
    """`SecretStr` and `SecretBytes` take only a string, and `Secret[...]` may take anything."""
    names = {one.__name__ for one in getattr(secret, "__mro__", ())}
    return isinstance(value, str) or names.isdisjoint(("SecretStr", "SecretBytes"))


def _list_members(union: Any, value: object, config: Config) -> list[Any]:
    """Returns the members that may get the value. A constant such as `Literal["generate"]` is no secret."""
    members = [unwrap(one) for one in typing.get_args(unwrap(union))]
    if any(typing.get_origin(one) is typing.Literal and value in typing.get_args(one) for one in members):
        return []
    if not isinstance(value, (dict, list)):
        return members

    candidates = list_candidates(union, value, config)
    # A tag that is a token names no member yet.
    return candidates or members


def _search_elements(kind: Any, value: list[object], path: str, config: Config) -> Iterator[str]:
    hints = typing.get_args(kind)
    if typing.get_origin(kind) is not tuple or ... in hints:
        hints = hints[:1] * len(value)

    for index, (hint, element) in enumerate(zip(hints, value, strict=False)):
        yield from _search(hint, element, f"{path}[{index}]", config)


def _search_fields(kind: Any, value: dict[str, object], path: str, config: Config) -> Iterator[str]:
    for name, key in match_fields(kind, value, config).items():
        if key is None:
            continue

        member, member_path = value[key], f"{path}.{key}"
        for step in _list_alias_steps(kind, name, key):
            member, member_path = _read_step(member, step), f"{member_path}.{step}"
        yield from _search(find_hint(kind, name), member, member_path, config)


def _list_alias_steps(kind: Any, name: str, key: str) -> list[str | int]:
    """With an `AliasPath`, a field gets only a part of the property."""
    alias = find_alias(kind, name)
    paths = [one.path for one in getattr(alias, "choices", [alias]) if hasattr(one, "path")]
    return next((steps for first, *steps in paths if find_key({key: None}, first)), [])


def _read_step(value: Any, step: str | int) -> object:
    try:
        return value[step]
    except (LookupError, TypeError):
        return None


def _search_mapping(kind: Any, value: dict[str, object], path: str, config: Config) -> Iterator[str]:
    hints = typing.get_args(kind)
    if len(hints) != 2:
        return

    if _is_secret(unwrap(hints[0])):
        # The path of a member would show its key.
        yield path
        return
    for key, member in value.items():
        yield from _search(hints[1], member, f"{path}.{key}", config)
