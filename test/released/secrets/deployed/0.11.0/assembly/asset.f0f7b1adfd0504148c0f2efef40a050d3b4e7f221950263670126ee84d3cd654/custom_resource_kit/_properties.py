"""Converts the properties of a request to the type that the handler declares."""

from __future__ import annotations

import dataclasses
import enum
import types
import typing
from collections.abc import Mapping, Sequence
from typing import Any

from ._fields import Renamer, is_model, is_root_model, list_field_names, match_fields, unwrap
from ._wire import parse_scalar

_KINDS = {str: "a string", bool: "a boolean", int: "a whole number", float: "a number", list: "a list", dict: "a dict"}


class Parser:
    """Parses as much as it can, and lists the rest, because a Delete must also work with an older version's properties.

    An issue never quotes a value, which may be a secret.
    """

    def __init__(self) -> None:
        self.issues: list[str] = []
        self.ignored: list[str] = []
        """The paths of the properties that the type does not declare."""

    def parse(self, kind: Any, value: Any, path: str = "properties") -> Any:
        kind = unwrap(kind)
        origin, arguments = typing.get_origin(kind) or kind, typing.get_args(kind)
        if kind in (Any, object):
            return value
        if origin in (typing.Union, types.UnionType):
            return self._parse_union(arguments, value, path)
        if origin is typing.Literal or isinstance(kind, enum.EnumMeta):
            return self._parse_choice(arguments or tuple(kind), value, path)
        if origin in (list, Sequence) or (origin is tuple and arguments[1:] == (...,)):
            if not isinstance(value, list):
                return self._reject("a list", value, path)
            elements = [self.parse(next(iter(arguments), Any), one, f"{path}[{n}]") for n, one in enumerate(value)]
            return tuple(elements) if origin is tuple else elements
        if kind in (str, bool, int, float, types.NoneType):
            return self._parse_scalar(kind, value, path)
        if origin not in (dict, Mapping) and list_field_names(kind) is None:
            self.issues.append(
                f"{path} is declared as {kind}, which is not JSON (declare a str, or use a pydantic model)"
            )
            return value
        if not isinstance(value, dict):
            return self._reject("a dict", value, path)
        if origin in (dict, Mapping):
            key, member = arguments or (str, Any)
            return {_parse_key(key, name): self.parse(member, one, f"{path}.{name}") for name, one in value.items()}
        return self._parse_model(kind, value, path) if is_model(kind) else self._parse_record(kind, value, path)

    def _parse_scalar(self, kind: type, value: object, path: str) -> object:
        # Numbers and booleans arrive as strings from a handwritten template, or from a token such as Fn.importValue.
        converted = value if kind is str else parse_scalar(value)
        if kind is float and type(converted) is int:
            return float(converted)
        return converted if type(converted) is kind else self._reject(_KINDS.get(kind, "None"), value, path)

    def _parse_choice(self, choices: tuple[object, ...], value: object, path: str) -> object:
        allowed = [choice.value if isinstance(choice, enum.Enum) else choice for choice in choices]
        for candidate in (value, parse_scalar(value)):
            for choice, one in zip(choices, allowed, strict=True):
                if one == candidate and isinstance(one, bool) == isinstance(candidate, bool):
                    return choice
        self.issues.append(f"{path} must be one of {', '.join(map(repr, allowed))}")
        return value

    def _parse_union(self, options: tuple[object, ...], value: object, path: str) -> object:
        """Prefers the value's own type, and then the option that uses most of the value."""
        attempts = []
        for option in options:
            if option is not types.NoneType or value is None:
                parser = type(self)()
                attempts.append((parser, parser.parse(option, value, path), option is not type(value)))
        best, parsed, _ = min(attempts, key=lambda one: (len(one[0].issues), len(one[0].ignored), one[2]))
        self.issues += best.issues
        self.ignored += best.ignored
        return parsed

    def _parse_model(self, kind: Any, given: dict[str, object], path: str) -> object:
        value = Renamer(self.ignored).rename(kind, given, path)
        try:
            return kind.model_validate(value)
        except Exception as error:
            errors: Any = error.errors() if hasattr(error, "errors") else [{"loc": (), "msg": error}]
            self.issues += [f"{'.'.join(map(str, (path, *one['loc'])))}: {one['msg']}" for one in errors]
        if is_root_model(kind):
            return kind.model_construct(self._parse_rejected_field(kind, "root", value))

        model = kind.model_construct(**value)
        for name in kind.model_fields:
            vars(model).setdefault(name, None)
        self._convert_fields(model)
        return model

    def _convert_fields(self, model: Any) -> None:
        """The valid fields are still converted, or a Delete would get "false" for False, and a dict for a model."""
        given_model = model.model_copy()
        for name in given_model.model_fields_set:
            vars(model)[name] = self._parse_field(given_model, name)

    def _parse_field(self, given_model: Any, name: str) -> object:
        kind, given = type(given_model), getattr(given_model, name)
        # On a copy, because each assignment also runs the validators of the whole model.
        trial = given_model.model_copy()
        try:
            kind.__pydantic_validator__.validate_assignment(trial, name, given)
        except Exception:
            if getattr(trial, name) is given and name in kind.model_fields:
                return self._parse_rejected_field(kind, name, given)
        return getattr(trial, name)

    def _parse_rejected_field(self, model: Any, name: str, value: object) -> object:
        return value

    def _parse_record(self, kind: Any, value: dict[str, object], path: str) -> object:
        """Parses a dataclass or a TypedDict."""
        hints, keys = typing.get_type_hints(kind, include_extras=True), match_fields(kind, value)
        self.ignored += [f"{path}.{key}" for key in value if key not in keys.values()]
        members = {}
        for name, key in keys.items():
            if key is not None:
                members[name] = self.parse(hints[name], value[key], f"{path}.{key}")
            elif is_required(kind, name, hints[name]):
                members[name] = None
                # jsii omits None from a dict, so a missing value stands for it.
                if not _allows_none(hints[name]):
                    self.issues.append(f"{path}.{name} is missing (the stack passes {', '.join(value) or 'nothing'})")
        return self._construct(kind, members, path) if dataclasses.is_dataclass(kind) else members

    def _construct(self, kind: Any, members: dict[str, object], path: str) -> object:
        try:
            return kind(**members)
        except Exception as error:
            # `__post_init__` has rejected the values. If some are invalid, that is only a consequence.
            self.issues = self.issues or [f"{path}: {error}"]
        record = object.__new__(kind)
        for one in dataclasses.fields(kind):
            default = one.default_factory() if callable(one.default_factory) else one.default
            object.__setattr__(
                record, one.name, members.get(one.name, None if default is dataclasses.MISSING else default)
            )
        return record

    def _reject(self, expected: str, value: object, path: str) -> object:
        self.issues.append(f"{path} must be {expected}, but is {describe_type(value)}")
        return value


def describe_type(value: object) -> str:
    return "None" if value is None else _KINDS.get(type(value), f"of type {type(value).__name__}")


def _parse_key(kind: Any, name: str) -> object:
    """JSON has only strings as keys. One that is no `int` or `Enum` of the declared type stays a string."""
    kind = unwrap(kind)
    if kind is not int and not isinstance(kind, enum.EnumMeta):
        return name

    key = Parser().parse(kind, name)
    # Another spelling, as of "1.0", would change the thing's fingerprint, and could merge two keys.
    return key if str(convert_to_json(key)) == name else name


def is_required(kind: Any, name: str, hint: object) -> bool:
    if dataclasses.is_dataclass(kind):
        return any(one.name == name and one.default is one.default_factory for one in dataclasses.fields(kind))
    # With `from __future__ import annotations`, `__required_keys__` ignores Required and NotRequired.
    qualifier = getattr(typing.get_origin(hint), "_name", None)
    return qualifier == "Required" or (qualifier != "NotRequired" and name in kind.__required_keys__)


def _allows_none(hint: object) -> bool:
    parser = Parser()
    parser.parse(hint, None)
    return not parser.issues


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
