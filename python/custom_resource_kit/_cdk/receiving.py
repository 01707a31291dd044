"""Asks the handler's own parser what it will return for properties that may have tokens. Only an app imports this file.

A validator may reject a token, and those of the outermost class must not get one. So a value with a token is parsed in
parts, and the result has a plain list or dict in its place. What cannot be parsed is None.
"""

from __future__ import annotations

import types
import typing
from typing import Any

from .._fields import (
    copy_field_validators,
    find_annotation,
    is_model,
    is_qualifier,
    list_accepted_names,
    list_field_names,
    match_fields,
    unwrap,
)
from .._properties import Parser
from .tokens import contains_token, is_token


def receive(kind: Any, properties: dict[str, object], keys: list[str]) -> object:
    """:param keys: the properties whose results are needed"""
    if not contains_token(properties):
        return _parse(kind, properties)
    return _receive_parts(kind, {key: properties[key] for key in keys}, config=None)


def _receive_parts(hint: Any, value: object, config: Any) -> object:
    """:param config: the settings of the enclosing model, or None if pydantic does not parse the value"""
    kind = _strip_none(hint)
    arguments = typing.get_args(kind)

    if isinstance(value, dict) and list_field_names(kind) is not None:
        config = kind.model_config if is_model(kind) else config
        fields = {key: name for name, key in match_fields(kind, value).items() if key is not None}
        return {key: _receive_field(kind, name, value[key], config) for key, name in fields.items()}
    if isinstance(value, dict) and arguments:
        return {key: _receive_value(arguments[-1], member, config) for key, member in value.items()}
    if isinstance(value, list) and arguments and arguments[1:] in ((), (...,)):
        return [_receive_value(arguments[0], element, config) for element in value]
    return None


def _strip_none(hint: Any) -> Any:
    """Returns None for a union of several types, because only the parser can choose one."""
    kind = unwrap(hint)
    if typing.get_origin(kind) not in (typing.Union, types.UnionType):
        return kind
    [option, *others] = [one for one in typing.get_args(kind) if one is not types.NoneType]
    return None if others else unwrap(option)


def _receive_field(kind: Any, name: str, value: object, config: Any) -> object:
    hint = find_annotation(kind, name)
    # Only a TypedDict can have a qualifier such as `NotRequired`.
    while is_qualifier(typing.get_origin(hint)):
        hint = typing.get_args(hint)[0]
    if not is_model(kind):
        return _receive_value(hint, value, config)

    if discriminator := kind.model_fields[name].discriminator:
        from pydantic import Field

        hint = typing.Annotated[hint, Field(discriminator=discriminator)]

    # The field's validators get no token, and fail here if they need another field.
    validated = (
        None
        if contains_token(value)
        else _parse_as_field(name, hint, value, config, copy_field_validators(kind, [name]))
    )
    return _receive_value(hint, value, config) if validated is None else validated


def _receive_value(hint: Any, value: object, config: Any) -> object:
    whole = _parse(hint, value) if config is None else _parse_as_field("value", hint, value, config, {})
    return _receive_parts(hint, value, config) if whole is None else whole


def _parse_as_field(name: str, hint: Any, value: object, config: Any, validators: dict[str, Any]) -> object:
    """Parses a value as the only field of a model."""
    from pydantic import create_model

    fields: dict[str, Any] = {name: (hint, ...)}
    try:
        model = create_model("Part", __config__=config, __validators__=validators, **fields)
    except Exception:
        return None

    # The settings may generate an alias.
    [key, *_] = list_accepted_names(model, name, config)
    return getattr(_parse(model, {key: value}), name, None)


def _parse(kind: Any, value: object) -> object:
    parser = Parser()
    try:
        parsed = parser.parse(kind, _deploy(value))
    except Exception:
        # After an error, the parser constructs a model all the same, which runs its `model_post_init`.
        return None
    return None if parser.issues else parsed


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
