"""Asks the handler's own parser what it will return for properties that may have tokens. Only an app imports this file.

A validator may reject a token, and those of the outermost class must not get one. So a value with a token is parsed in
parts, and the result has a plain list or dict in its place. What cannot be parsed is None.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from .._properties import Parser
from .._unions import list_candidates
from .._validation import Renamer
from .._walk import Node
from .tokens import contains_token, is_token


def receive(kind: Any, properties: dict[str, object], keys: list[str]) -> object:
    """:param keys: the properties whose results are needed"""
    if not contains_token(properties):
        return _parse(Node(kind, properties))
    return _receive_parts(Node(kind, {key: properties[key] for key in keys}))


def _receive_parts(node: Node) -> object:
    if node.form in ("union", "wrapper"):
        # Only the parser can choose between several candidates.
        members = list_candidates(node)
        return _receive_parts(members[0]) if len(members) == 1 else None
    if node.form in ("json", "leaf") or not node.takes_value:
        return None

    parts = [_receive_value(one, node.kind) for one in node.passed]
    keys = [one.route[0] for one in node.passed] if node.form == "class" else node.value
    return parts if isinstance(node.value, list) else dict(zip(keys, parts, strict=True))


def _receive_value(node: Node, owner: Any) -> object:
    # The field's validators get no token, and fail here if they need another field.
    parsed = None if contains_token(node.value) else _parse(node, owner)
    if parsed is None:
        parsed = _parse(node)
    return _receive_parts(node) if parsed is None else parsed


def _parse(node: Node, owner: Any = None) -> object:
    deployed = replace(node, value=_deploy(node.value))
    if node.config is None:
        parsed = (parser := Parser()).parse(deployed)
        return None if parser.issues else parsed

    parsed, issues = Renamer().parse(deployed, owner)
    return None if issues else parsed


def _deploy(value: object) -> object:
    """Returns a value as a request has it. A token that is no string gets a stand-in of its type."""
    if is_token(value) and not isinstance(value, (str, list)):
        return 1 if isinstance(value, (int, float)) else "true"
    if isinstance(value, dict):
        return {key: _deploy(member) for key, member in value.items()}
    if isinstance(value, list):
        return [_deploy(element) for element in value]
    # JavaScript has one type of number.
    return int(value) if isinstance(value, float) and value.is_integer() else value
