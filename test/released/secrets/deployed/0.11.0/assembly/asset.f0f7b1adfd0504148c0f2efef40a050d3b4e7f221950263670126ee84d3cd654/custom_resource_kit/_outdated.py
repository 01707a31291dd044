"""Gives instances to a handler whose classes reject an older version's properties, as in a Delete.

pydantic returns nothing if any part of a value is invalid, so such a value is parsed part by part. A part whose class
would be a guess stays as the stack passed it. pydantic is imported only after one of its models has rejected a value.
"""

from __future__ import annotations

import contextlib
import dataclasses
import types
import typing
from collections.abc import Set
from typing import Any

from ._fields import (
    copy_field_validators,
    find_hint,
    is_model,
    is_root_model,
    list_accepted_names,
    list_field_names,
    unwrap,
)
from ._properties import Parser
from ._unions import is_union, list_candidates


class OutdatedParser(Parser):
    def _parse_union(self, options: tuple[object, ...], value: object, path: str) -> object:
        """Outside a model, the option with the fewest issues wins, but only among those that the tag allows."""
        union = typing.cast("Any", typing.Union)[options]
        has_choice = sum(one is not types.NoneType for one in options) > 1
        if not has_choice or not isinstance(value, dict) or _is_valid(union, value):
            return super()._parse_union(options, value, path)

        candidates = list_candidates(union, value, None)
        if not candidates:
            return self._reject("a member of its union", value, path)
        return super()._parse_union(tuple(candidates), value, path)

    def _convert_fields(self, model: Any) -> None:
        """As in a validation, a field's validator sees the earlier fields converted, and may compute its default."""
        fields, given = type(model).model_fields, model.model_fields_set
        names = [name for name, field in fields.items() if name in given or _validates_default(model, field)]
        for name in [*names, *given.difference(fields)]:
            vars(model)[name] = self._parse_field(_copy_for_field(model, name), name)

    def _parse_rejected_field(self, model: Any, name: str, value: object) -> object:
        return _parse_part(find_hint(model, name), value, model.model_config)


def _validates_default(model: Any, field: Any) -> bool:
    """https://docs.pydantic.dev/latest/concepts/fields/#validate-default-values"""
    setting = model.model_config.get("validate_default") if field.validate_default is None else field.validate_default
    return bool(setting) and not field.is_required()


def _copy_for_field(model: Any, name: str) -> Any:
    """Returns the model that the validators of one field see."""
    copy = model.model_copy()
    # A model validator runs with each field, and may edit the values of the others.
    if type(model).__pydantic_decorators__.model_validators:
        with contextlib.suppress(Exception):
            copy = model.model_copy(deep=True)

    # A default must not be computed from the None that stands for a missing field.
    if name not in model.model_fields_set:
        for other, field in type(model).model_fields.items():
            if field.is_required() and other not in model.model_fields_set:
                del vars(copy)[other]
    return copy


def _is_valid(kind: object, value: object) -> bool:
    parser = Parser()
    parser.parse(kind, value)
    return not parser.issues


def _parse_part(hint: Any, value: object, config: Any) -> object:
    """:param config: the settings of the enclosing model"""
    with contextlib.suppress(Exception):
        return _validate(hint, value, config)

    # A Delete is never rejected, whatever the handler's classes raise.
    with contextlib.suppress(Exception):
        return _parse_invalid(hint, value, config)
    return value


def _validate(hint: Any, value: object, config: Any) -> object:
    from pydantic import create_model

    model: Any = create_model("Part", __config__=config, value=(hint, ...))
    # The settings may generate an alias.
    [key, *_] = list_accepted_names(model, "value", config)
    return model.model_validate({key: value}).value


def _parse_invalid(hint: Any, value: object, config: Any) -> object:
    candidates = list_candidates(hint, value, config)
    if len(candidates) != 1:
        return value

    [member] = candidates
    if member is not hint:
        with contextlib.suppress(Exception):
            return _validate(member, value, config)
    if is_union(member):
        return _parse_invalid(member, value, config)
    return _parse_member(unwrap(member), value, config)


def _parse_member(kind: Any, value: object, config: Any) -> object:
    arguments = typing.get_args(kind)
    if is_root_model(kind):
        return kind.model_construct(_parse_part(find_hint(kind, "root"), value, kind.model_config))
    if isinstance(value, list):
        return _parse_elements(kind, value, config)
    if not isinstance(value, dict):
        return value
    if is_model(kind):
        return _parse_model(kind, value)
    if list_field_names(kind) is not None:
        return _parse_record(kind, value, getattr(kind, "__pydantic_config__", None) or config)

    key_hint, member_hint = arguments
    return {_parse_part(key_hint, key, config): _parse_part(member_hint, one, config) for key, one in value.items()}


def _parse_elements(kind: Any, value: list[object], config: Any) -> object:
    origin, hints = typing.get_origin(kind), typing.get_args(kind)
    if origin is not tuple or ... in hints:
        hints = hints[:1] * len(value)
    elements = [_parse_part(hint, one, config) for hint, one in zip(hints, value, strict=True)]

    if origin is tuple:
        return tuple(elements)
    if issubclass(origin, Set):
        # An element that has stayed a dict has no hash.
        with contextlib.suppress(TypeError):
            return set(elements) if origin is set else frozenset(elements)
    return elements


def _parse_model(kind: Any, value: dict[str, object]) -> object:
    """`model_construct` would run `model_post_init` before the values are converted."""
    fields = {name: (one.annotation, one) for name, one in kind.model_fields.items()}
    model = kind.__new__(kind)
    model.__setstate__(_parse_fields(kind, fields, value, kind.model_config).__getstate__())

    # This also sets the private attributes. It may fail for a field that is None.
    with contextlib.suppress(Exception):
        model.model_post_init(None)
    return model


def _parse_record(kind: Any, value: dict[str, object], config: Any) -> object:
    """Parses a dataclass or a TypedDict inside a model, where pydantic's types and aliases apply."""
    fields = {name: (find_hint(kind, name), _find_default(kind, name)) for name in list_field_names(kind) or []}
    parsed = _parse_fields(kind, fields, value, config)
    members = vars(parsed)

    if not dataclasses.is_dataclass(kind):
        kept = parsed.model_fields_set | kind.__required_keys__
        return {name: member for name, member in members.items() if name in kept}
    return _construct(kind, members)


def _find_default(kind: Any, name: str) -> object:
    from pydantic import Field

    field = getattr(kind, "__dataclass_fields__", {}).get(name, dataclasses.field())
    if field.default_factory is not dataclasses.MISSING:
        return Field(default_factory=field.default_factory)
    return ... if field.default is dataclasses.MISSING else field.default


def _parse_fields(kind: Any, fields: dict[str, Any], value: dict[str, object], config: Any) -> Any:
    """Parses a value as a model that has only the fields of a class, and their validators."""
    from pydantic import create_model

    validators = copy_field_validators(kind, list(fields))
    model = create_model(kind.__name__, __config__=config, __validators__=validators, **fields)
    return OutdatedParser().parse(model, value)


def _construct(kind: Any, members: dict[str, object]) -> object:
    record = object.__new__(kind)
    for name, member in members.items():
        object.__setattr__(record, name, member)

    # pydantic's own dataclass would validate the members again.
    with contextlib.suppress(Exception):
        if not hasattr(kind, "__pydantic_validator__"):
            return kind(**members)
        record.__post_init__()
    return record
