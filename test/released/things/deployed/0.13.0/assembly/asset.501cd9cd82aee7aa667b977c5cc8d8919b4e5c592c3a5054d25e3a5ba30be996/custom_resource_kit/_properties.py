"""Converts the properties of a request to the type that the handler declares."""

from __future__ import annotations

import copy
import dataclasses
import enum
import types
import typing
from collections.abc import Mapping, Sequence
from dataclasses import MISSING, replace
from typing import Any

from ._fields import find_default, find_key, list_field_names, list_fields, list_init_variables
from ._types import is_model, is_named_tuple
from ._unions import list_leaves
from ._validation import Renamer, attempt, describe_errors, prove_candidates
from ._walk import SCALARS, Node, list_types
from ._wire import parse_scalar

_KINDS = {str: "a string", bool: "a boolean", int: "a whole number", float: "a number", list: "a list", dict: "a dict"}


def list_unknown_types(kind: object) -> list[str]:
    """Describes the types that neither this parser nor pydantic would get. A later class may define a missing name."""
    try:
        nodes = [one for one in list_types(Node(kind, None)) if not isinstance(one.kind, typing.ForwardRef)]
    except NameError:
        return []
    return [_describe_unknown(one) for one in nodes if one.config is None and not _is_known(one)]


def _is_known(node: Node) -> bool:
    origins = (Any, object, typing.Literal, list, Sequence, tuple, dict, Mapping, *SCALARS)
    is_class = is_model(node.origin) or isinstance(node.origin, enum.EnumMeta)
    return is_class or node.form in ("union", "class") or node.origin in origins


def _describe_unknown(node: Node) -> str:
    if isinstance(node.kind, typing.ForwardRef):
        return f"{node.path} is in a class that names an undefined type (define each type at the top of a module)"
    return f"{node.path} is declared as {node.kind}, which is not JSON (declare a str, or use a pydantic model)"


class Parser:
    """Parses as much as it can, and lists the rest, because a Delete must also work with an older version's properties.

    An issue never quotes a value, which may be a secret.
    """

    def __init__(self) -> None:
        self.issues: list[str] = []
        self.ignored: list[str] = []
        """The paths of the properties that the type does not declare."""

    def parse(self, node: Node) -> Any:
        if node.config is not None or (is_model(node.origin) and (node.takes_value or node.form == "wrapper")):
            keeps_hint = node.config is not None or node.hint is node.kind
            return self._parse_model(node if keeps_hint else replace(node, hint=node.kind))
        if not _is_known(node):
            self.issues.append(_describe_unknown(node))
            return node.value
        if node.form == "union":
            return self._parse_union(node)
        if node.origin is typing.Literal or isinstance(node.kind, enum.EnumMeta):
            return self._parse_choice(node)
        if node.form == "leaf":
            return self._parse_scalar(node) if node.kind in SCALARS else node.value
        return self._parse_children(node) if node.takes_value else self._reject(_describe_shape(node), node)

    def _parse_children(self, node: Node) -> Any:
        if node.form == "class":
            return self._parse_record(node)

        members = [self.parse(one) for one in node.children]
        if node.form == "mapping":
            keys = [Node((*node.arguments, str)[0], key, node.path, node.config) for key in node.value]
            return dict(zip(map(self._parse_key, keys), members, strict=True))
        return tuple(members) if node.origin is tuple else members

    def _parse_key(self, node: Node) -> object:
        """JSON has only strings as keys. One that is no `int` or `Enum` of the declared type stays a string."""
        key = Parser().parse(node) if node.kind is int or isinstance(node.kind, enum.EnumMeta) else node.value
        # Another spelling, as of "1.0", would change the thing's fingerprint, and could merge two keys.
        return key if str(convert_to_json(key)) == node.value else node.value

    def _parse_scalar(self, node: Node) -> object:
        # Numbers and booleans arrive as strings from a handwritten template, or from a token such as Fn.importValue.
        converted = node.value if node.kind is str else parse_scalar(node.value)
        if node.kind is float and type(converted) is int:
            return float(str(converted))  # Only a string can exceed the largest float.
        return converted if type(converted) is node.kind else self._reject(_KINDS.get(node.kind, "None"), node)

    def _parse_choice(self, node: Node) -> object:
        choices = node.arguments or tuple(node.kind)
        allowed = [choice.value if isinstance(choice, enum.Enum) else choice for choice in choices]
        for candidate in (node.value, parse_scalar(node.value)):
            for choice, one in zip(choices, allowed, strict=True):
                if one == candidate and isinstance(one, bool) == isinstance(candidate, bool):
                    return choice
        self.issues.append(f"{node.path} must be one of {', '.join(map(repr, allowed))}")
        return node.value

    def _parse_union(self, node: Node) -> object:
        """Prefers a valid candidate, then one that uses most of the value, then the value's own type."""
        candidates = self._list_candidates(node)
        members = candidates or [one for one in node.children if one.kind is not types.NoneType]
        # Only the choice is remembered, because the hooks of another class may edit the result.
        members = node.known.get(type(self), members)
        parsers = {one: type(self)() for one in members}
        parsed = {one: parser.parse(one) for one, parser in parsers.items()}

        best = min(
            members,
            key=lambda one: (len(parsers[one].issues), len(parsers[one].ignored), one.hint is not type(one.value)),
        )
        node.known[type(self)] = [best]
        self.issues += parsers[best].issues or ([] if candidates else [f"{node.path} fits no class of its union"])
        self.ignored += parsers[best].ignored
        return parsed[best]

    def _list_candidates(self, union: Node) -> list[Node]:
        return prove_candidates(union)

    def _parse_model(self, node: Node) -> object:
        """Parses a model, or a part of one."""
        model, issues = Renamer(ignored=self.ignored).parse(node)
        self.issues += issues
        # The constructor of a pydantic dataclass validates it again, and a validator may edit what it gets.
        return copy.deepcopy(node.value) if issues else model

    def _parse_record(self, node: Node) -> object:
        """Parses a dataclass, a TypedDict or a NamedTuple."""
        self.ignored += [f"{node.path}.{key}" for key in node.undeclared]
        for name in list_init_variables(node.origin) if node.undeclared else ():
            if key := find_key(dict.fromkeys(node.undeclared), name):
                self.issues.append(f"{node.path}.{key} is an InitVar (declare it as a field)")

        members = {}
        for child in node.children:
            if child.value is not MISSING:
                members[child.field.name] = self.parse(self._hand_over(child, node.origin))
            elif child.field.is_required:
                members[child.field.name] = None
                # jsii omits None from a dict, so a missing value stands for it.
                if not is_valid(Node(child.hint, None)):
                    passed = ", ".join(node.value) if isinstance(node.value, dict) else f"{len(node.value)} elements"
                    self.issues.append(f"{child.path} is missing (the stack passes {passed or 'nothing'})")

        if is_named_tuple(node.origin):
            return node.origin(**members)
        return self._construct(node, members) if dataclasses.is_dataclass(node.origin) else members

    def _hand_over(self, child: Node, owner: Any) -> Node:
        """A pydantic dataclass chooses in a union again, and its class would drop the keys of another spelling."""
        if not hasattr(owner, "__pydantic_validator__") or not any(map(_has_class_and_dict, list_types(child))):
            return child

        renamer, handed = Renamer(), replace(child, config=getattr(owner, "__pydantic_config__", {}))
        return child if renamer.rename(handed) == child.value and not renamer.ignored else handed

    def _construct(self, node: Node, members: dict[str, object]) -> object:
        # Its constructor would take the default in silence.
        if hasattr(node.origin, "__pydantic_validator__"):
            fields = list_fields(node.kind, getattr(node.origin, "__pydantic_config__", {}))
            aliased = [one.name for one in fields if one.name in members and (one.name,) not in one.routes]
            self.issues += [f"{node.path}.{name} has an alias, which works only in a model" for name in aliased]

        # The constructor validates these itself, and a validator must not get its own result.
        handed = [self._hand_over(one, node.origin) for one in node.passed]
        renamed = {one.field.name: Renamer().rename(one) for one in handed if one not in node.children}
        record, error = attempt(lambda: node.origin(**members | copy.deepcopy(renamed)))
        if error is None:
            return record

        # `__post_init__` has rejected the values. If some are invalid, that is only a consequence.
        self.issues = self.issues or describe_errors(error, node.path)
        return fill_record(node.origin, members)

    def _reject(self, expected: str, node: Node) -> object:
        self.issues.append(f"{node.path} must be {expected}, but is {describe_type(node.value)}")
        return node.value


def _has_class_and_dict(node: Node) -> bool:
    members = list_leaves(node) if node.form == "union" and node.config is None else []
    takers = [one for one in members if one.form == "mapping" or one.kind in (Any, object)]
    rivals = [one for one in members if one.form in ("class", "mapping") and any(other is not one for other in takers)]
    return any(inner.form == "class" for one in rivals for inner in list_types(one))


def fill_record(kind: Any, members: Mapping[str, object]) -> Any:
    """Returns an instance of a dataclass without running its code."""
    record = object.__new__(kind)
    for one in dataclasses.fields(kind):
        declared = find_default(one)
        default = declared.default_factory() if callable(declared.default_factory) else declared.default
        object.__setattr__(record, one.name, members.get(one.name, None if default is MISSING else default))
    return record


def is_valid(node: Node) -> bool:
    parser = Parser()
    parser.parse(node)
    return not parser.issues


def _describe_shape(node: Node) -> str:
    if node.is_fixed or is_named_tuple(node.origin):
        return f"a list of {len(getattr(node.origin, '_fields', node.arguments))} elements"
    return "a list" if node.form == "list" else "a dict"


def describe_type(value: object) -> str:
    return "None" if value is None else _KINDS.get(type(value), f"of type {type(value).__name__}")


def convert_to_json(value: Any) -> object:
    """Converts parsed properties or outputs to dicts and lists. Values of other types stay as they are.

    A field that is None is omitted, so that a new optional field does not change the values of existing things.
    """
    if isinstance(value, enum.Enum):
        return value.value
    if isinstance(value, (list, tuple)):
        return [convert_to_json(element) for element in value]
    if isinstance(value, Mapping):
        return {str(convert_to_json(name)): convert_to_json(member) for name, member in value.items()}
    if not (is_model(type(value)) or dataclasses.is_dataclass(type(value))):
        return value
    fields = {name: getattr(value, name, None) for name in list_field_names(type(value)) or []}
    return {name: convert_to_json(member) for name, member in fields.items() if member is not None}
