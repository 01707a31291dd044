"""Finds the members of a union that a value may belong to, without validating it.

Validity cannot decide. After a class has gained a required field, it rejects its own older values, and any class whose
fields all have defaults accepts them.
"""

from __future__ import annotations

import typing
from collections import Counter
from typing import Any

from ._walk import Node
from ._wire import parse_scalar, stringify_scalars


def list_candidates(union: Node) -> list[Node]:
    """Each row removes members.

    | a member is no candidate if                                                  |
    |------------------------------------------------------------------------------|
    | the value has another shape, such as a list for a class                      |
    | the value has a `Literal` tag that does not name it                          |
    | another one declares more of the value's own keys than this one would keep   |
    | they tie, and another one declares more of the keys at any depth             |
    | it is one of several classes, and would keep none of the keys                |
    """
    members = list_named_members(union)
    if len(members) > 1 and isinstance(union.value, dict):
        # The value's own keys usually decide, and counting those at any depth reads the whole value for each class.
        widest = max((len(one.passed) for one in members if one.form == "class"), default=0)
        members = [one for one in members if one.form != "class" or len(one.passed) == widest or _is_open(one)]
    if len(members) < 2:
        return members

    most = max(count_keys(one) for one in members)
    if union.value and isinstance(union.value, dict) and sum(one.form == "class" for one in members) > 1:
        most = max(most, (1, 1))
    return [one for one in members if one.form == "leaf" or count_keys(one, with_undeclared=True) >= most]


def count_keys(node: Node, *, with_undeclared: bool = False) -> tuple[int, int]:
    """Counts the keys that classes declare: the value's own, and those at any depth.

    :param with_undeclared: whether to add those that a dict keeps, or that a validator may read
    """
    if node.form in ("json", "union", "wrapper"):
        if (key := ("count", with_undeclared)) not in node.known:
            counts = (count_keys(one, with_undeclared=with_undeclared) for one in list_named_members(node))
            node.known[key] = max(counts, default=(0, 0))
        return typing.cast("tuple[int, int]", node.known[key])
    if with_undeclared and _is_open(node):
        return len(node.value) if isinstance(node.value, dict) else 0, _count_all_keys(node.value)

    own = len(node.passed) if node.form == "class" or (with_undeclared and node.form == "mapping") else 0
    own = own if isinstance(node.value, dict) else 0
    return own, own + sum(count_keys(one, with_undeclared=with_undeclared)[1] for one in node.passed)


def _count_all_keys(value: object) -> int:
    if isinstance(value, dict):
        return len(value) + sum(map(_count_all_keys, value.values()))
    return sum(map(_count_all_keys, value)) if isinstance(value, list) else 0


def _is_open(node: Node) -> bool:
    """Whether a type may keep keys that it does not declare."""
    allows_extra = node.form == "class" and (node.inner_config or {}).get("extra") == "allow"
    return node.takes_value and (node.form == "leaf" or allows_extra or node.reads_raw)


def find_discriminator(union: Node) -> Any:
    """https://docs.pydantic.dev/latest/concepts/unions/#discriminated-unions"""
    found = next((one.discriminator for one in union.metadata if getattr(one, "discriminator", None)), None)
    # A `Field` can hold a `Discriminator`, which holds the name or the function.
    return getattr(found, "discriminator", found)


def list_named_members(node: Node) -> list[Node]:
    """Returns the members that take the value's shape and its tags. A class counts as a union of one."""
    members = [node] if node.form == "class" else node.children
    leaves = [(member, leaf) for member in members for leaf in list_leaves(member) if leaf.takes_value]
    keys = _list_tag_keys([leaf for _, leaf in leaves if leaf.form == "class"], find_discriminator(node))
    return list(dict.fromkeys(member for member, leaf in leaves if not keys or _is_named(leaf, keys)))


def list_leaves(node: Node) -> list[Node]:
    """A member may be another union, or a root model around one."""
    is_nested = node.form in ("json", "union", "wrapper")
    return [leaf for one in node.children for leaf in list_leaves(one)] if is_nested else [node]


def _list_tag_keys(classes: list[Node], discriminator: object) -> set[str]:
    """Returns the properties that distinguish the classes."""
    if isinstance(discriminator, str):
        return {field.path for one in classes for field in one.passed if field.field.name == discriminator}

    literals = [literal for one in classes for literal in _list_literals(one)]
    shared = {path for path, count in Counter(one.path for one in literals).items() if count == len(classes)}
    # A `Literal` with several values may be a choice, such as a version. It is a tag only if each class has it.
    tags = {one.path for one in literals if len(one.arguments) == 1 or (one.path in shared and _is_allowed(one))}
    return tags & shared or tags


def _list_literals(leaf: Node) -> list[Node]:
    """Returns the fields that allow only constants, or None."""
    options = [[one for one in list_leaves(field) if one.takes_value] for field in leaf.passed]
    return [found[0] for found in options if len(found) == 1 and found[0].origin is typing.Literal]


def _is_named(leaf: Node, keys: set[str]) -> bool:
    """A class without the tag stays if it has such a field of another type, or may keep any key."""
    if leaf.form != "class":
        return True
    tags = [one for one in _list_literals(leaf) if one.path in keys]
    return all(map(_is_allowed, tags)) if tags else _is_open(leaf) or any(one.path in keys for one in leaf.passed)


def _is_allowed(literal: Node) -> bool:
    allowed = [stringify_scalars(getattr(one, "value", one)) for one in literal.arguments]
    return any(stringify_scalars(one) in allowed for one in (literal.value, parse_scalar(literal.value)))
