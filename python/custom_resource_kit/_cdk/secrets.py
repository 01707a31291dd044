"""Finds the values that a handler would parse as pydantic's secrets. Only an app imports this file."""

from __future__ import annotations

import typing
from collections.abc import Iterator
from typing import Any

from .._fields import list_field_names
from .._unions import list_named_members
from .._walk import Node, list_types
from .tokens import is_token


def list_plain_secrets(kind: Any, properties: dict[str, object]) -> list[str]:
    """Returns their paths. A token counts, too: it may hold a literal, and the stack's events can show its value.

    :param properties: the JSON for the template
    """
    return list(dict.fromkeys(_search(Node(kind, properties))))


def _search(node: Node) -> Iterator[str]:
    if node.value is None:
        return

    # The path of a dict's member would show its key.
    has_secret_keys = node.form == "mapping" and node.passed and _is_secret(Node((*node.arguments, str)[0], None))
    if has_secret_keys or (_is_secret(node) and _takes_value(node)):
        yield node.path
    elif _hides_parts(node):
        yield from (node.path for one in list_types(node) if _is_secret(one))
    else:
        for child in _list_members(node) if node.form == "union" else (*node.passed, *node.extras):
            yield from _search(child)


def _is_secret(node: Node) -> bool:
    """A user's own class may have such a method, too, which reads a secret by its ARN."""
    return hasattr(node.origin, "get_secret_value") and list_field_names(node.origin) is None


def _takes_value(secret: Node) -> bool:
    """`SecretStr` and `SecretBytes` take only a string, and `Secret[...]` may take anything."""
    return secret.form == "wrapper" or isinstance(secret.value, str) or is_token(secret.value)


def _hides_parts(node: Node) -> bool:
    """Whether a token stands for a whole list or dict, or only a validator can read the value."""
    return not node.takes_value or (is_token(node.value) and not isinstance(node.value, (str, int, float)))


def _list_members(union: Node) -> list[Node]:
    """Returns the members that may get the value. A constant such as `Literal["generate"]` is no secret."""
    if any(one.origin is typing.Literal and union.value in one.arguments for one in union.children):
        return []
    # A token, or a tag that a validator converts, names no member yet.
    return [one for one in list_named_members(union) or union.children if one.takes_value]
