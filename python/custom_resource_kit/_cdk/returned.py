"""Converts a response's attributes to the outputs' class. Only tests import this file."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import Any

from .._fields import list_fields
from .._properties import Parser, fill_record, is_valid
from .._types import is_model
from .._walk import Node


def parse_outputs(kind: Any, attributes: Mapping[str, object]) -> object:
    """Reads each field by its name, as `define_construct` does. The class's validators have run in the handler."""
    given, parser, members = _nest(attributes), Parser(), {}
    for field in list_fields(kind):
        node = Node(field.hint, given.get(field.name), f"outputs.{field.name}")
        if field.name in given:
            members[field.name] = parser.parse(node)
        elif field.is_required or not hasattr(kind, "__required_keys__"):
            # A response omits None, and the stack knows no other default.
            members[field.name] = None
            parser.issues += [] if is_valid(node) else [f"{node.path} is missing"]

    if parser.issues:
        raise AssertionError(
            f"{'; '.join(parser.issues)}. Return Result(outputs={kind.__name__}(...)) from the handler."
        )
    if is_model(kind):
        return kind.model_construct(**members)
    return fill_record(kind, members) if dataclasses.is_dataclass(kind) else members


def _nest(attributes: Mapping[str, object]) -> dict[str, Any]:
    """A response has a nested output under a name such as `endpoint.host`."""
    nested: dict[str, Any] = {}
    for name, value in attributes.items():
        *parents, last = name.split(".")
        members = nested
        for parent in parents:
            members = members.setdefault(parent, {})
        members[last] = value
    return nested
