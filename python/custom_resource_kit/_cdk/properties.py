"""Converts a construct's arguments to the properties in its template, and validates them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from aws_cdk import Aws

from .._fields import match_fields
from .._properties import Parser, convert_to_json, describe_type
from .._types import is_model
from .._validation import Renamer, attempt
from .._walk import Node
from .arrival import Arrival, list_arrivals
from .conversion import Converter, list_members, list_property_names
from .defaults import may_differ_in_each_run
from .secrets import list_plain_secrets
from .spelling import hides_token
from .tokens import contains_token, is_jsii_object, is_token

_MANGLED_TOKEN = re.compile(r"\$\{(?:token|TOKEN)\[[\w.:-]+\.\d+\]\}")
"""A string token after `lower()` or `upper()`, which the CDK no longer recognizes."""

_VALIDATOR_ERRORS = ("value_error", "assertion_error")
"""What a validator's `ValueError` and `assert` become: https://docs.pydantic.dev/latest/errors/validation_errors/"""

_PASS_JSON = "pass a string or a list, with typing.cast, and a dict in place of the enclosing instance"


class Prepared(NamedTuple):
    properties: dict[str, object]
    """The properties for the template."""
    issues: list[str]
    """What the handler would reject, or silently ignore or change."""
    other_classes: Sequence[Arrival] = ()
    """The instances that would reach the handler as another class."""
    plain_secrets: Sequence[str] = ()
    """The paths of the values whose fields are secrets."""


def prepare_properties(kind: type, given: Mapping[str, object], tags_property: str | None) -> Prepared:
    converter = _CheckingConverter()
    properties = converter.convert_record(kind, given, "properties")
    if converter.issues:
        return Prepared(properties, converter.issues)

    # Aspects add the tags later, so they are as unknown as a token.
    tagged = properties if tags_property is None else {**properties, tags_property: Aws.NO_VALUE}
    parser = _ParserOfTokens()
    parser.parse(Node(kind, tagged))
    if issues := [*(f"{path} is not declared" for path in parser.ignored), *parser.issues]:
        return Prepared(properties, issues)

    arrivals = list_arrivals(kind, given, tagged)
    issues = [
        f"{one.path} is {describe_type(one.given)}, but the handler may get another value "
        f"(declare exactly that type in a pydantic model, or {_PASS_JSON})"
        for one in arrivals
        if one.is_unequal_value
    ]
    other_classes = [one for one in arrivals if one.is_other_class]
    return Prepared(properties, issues, other_classes, list_plain_secrets(kind, properties))


class _CheckingConverter(Converter):
    """Lists the values that a template cannot carry. Tokens stay as they are."""

    def __init__(self) -> None:
        self.issues: list[str] = []

    def convert_record(self, kind: Any, members: Mapping[str, object], path: str) -> dict[str, object]:
        fields = {key: name for name, key in match_fields(kind, members).items()}
        converted = {}
        for key, member in members.items():
            if member is not None:
                converted[key] = self.convert(member, f"{path}.{key}")
            elif key not in fields:
                self.issues.append(f"{path}.{key} is not declared")
            elif not _is_none_if_omitted(kind, fields[key]):
                self.issues.append(f"{path}.{key} is None, which jsii omits (pass a value, or make None its default)")
        return converted

    def convert(self, value: Any, path: str) -> object:
        return value if is_jsii_object(value) else super().convert(value, path)

    def _convert_scalar(self, value: object, path: str) -> object:
        if problem := _find_problem(value):
            self.issues.append(f"{path} {problem}")
        return value

    def _spell(self, value: object, path: str) -> object:
        spelled = super()._spell(value, path)
        if hides_token(spelled):
            self.issues.append(
                f"{path} is {describe_type(value)}, which cannot hold a token or a dynamic reference ({_PASS_JSON})"
            )
        return spelled

    def _convert_instance(self, record: Any, path: str) -> dict[str, object]:
        """The instance has run its validators, and the handler runs them again."""
        kind = type(record)
        fields = list_property_names(kind)
        converted = self.convert_record(kind, list_members(record), path)

        self.issues += [
            f"{path}.{name} may have a default UUID or date, which can differ in each synthesis (remove that default, "
            "and pass a constant)"
            for name in fields
            if may_differ_in_each_run(record, name)
        ]
        if self.issues or contains_token(converted):
            return converted

        parser = Parser()
        received = parser.parse(Node(kind, converted))
        if parser.issues:
            return converted

        # pydantic has not validated the defaults, so only the fields that were set can be compared.
        for name in sorted(record.model_fields_set) if is_model(kind) else fields:
            if Converter().convert(getattr(received, name), path) != Converter().convert(getattr(record, name), path):
                self.issues.append(f"{path}.{name} would change when the handler parses it again (pass a dict)")
        return converted


def _find_problem(scalar: object) -> str | None:
    if scalar is None:
        return "is None, which jsii cannot send (remove it)"
    if hasattr(scalar, "get_secret_value") and not isinstance(scalar, str):
        return "is a secret, which the template would show (declare a str, and pass the ARN of a secret instead)"
    if not isinstance(scalar, (str, int, float)):
        return f"is {describe_type(scalar)}, which is not JSON ({_PASS_JSON})"
    if isinstance(scalar, str) and _MANGLED_TOKEN.search(scalar):
        return "has a token whose case was changed (if a nested class does that, pass a dict)"
    return None


def _is_none_if_omitted(kind: Any, name: str) -> bool:
    field = (kind.model_fields if is_model(kind) else getattr(kind, "__dataclass_fields__", {})).get(name)
    return field is None or field.default is None or field.default is field.default_factory


class _ParserOfTokens(Parser):
    """Accepts any token. The validators of a class that contains one wait for the deployment."""

    def parse(self, node: Node) -> Any:
        return node.value if is_token(node.value) else super().parse(node)

    def _list_candidates(self, union: Node) -> list[Node]:
        """A token may be a tag, or stand for a part with keys."""
        members = [one for one in union.children if one.takes_value]
        return members if contains_token(union.value) else super()._list_candidates(union)

    def _hand_over(self, child: Node, owner: Any) -> Node:
        return child if contains_token(child.value) else super()._hand_over(child, owner)

    def _construct(self, node: Node, members: dict[str, object]) -> object:
        has_token = contains_token(convert_to_json(members))
        return members if has_token else super()._construct(node, members)

    def _parse_model(self, node: Node) -> object:
        if not contains_token(node.value):
            return super()._parse_model(node)

        renamed = Renamer(may_validate=False, ignored=self.ignored).rename(node)
        if node.form == "class":
            self.issues += [
                f"{one.path} is missing" for one in node.children if one.field.is_required and not one.route
            ]
            literals = {key: member for key, member in renamed.items() if not contains_token(member)}
            for error in _list_type_errors(node.kind, literals):
                self.issues.append(f"{'.'.join(map(str, (node.path, *error['loc'])))}: {error['msg']}")
        return node.value


def _list_type_errors(kind: Any, literals: dict[str, object]) -> list[Any]:
    """Validates some of a model's fields. Only pydantic's own errors count, because a validator may need the others."""
    failure = attempt(lambda: kind.model_validate(literals)).error
    errors = failure.errors() if hasattr(failure, "errors") else []
    # A `PydanticCustomError` has no URL.
    built_in = [error for error in errors if "url" in error and error["type"] not in _VALIDATOR_ERRORS]
    return [error for error in built_in if error["loc"] and error["loc"][0] in literals]
