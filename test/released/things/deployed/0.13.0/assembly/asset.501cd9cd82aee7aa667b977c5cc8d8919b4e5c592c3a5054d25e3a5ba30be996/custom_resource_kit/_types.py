"""Reads type hints, without importing pydantic, which the handler may lack."""

from __future__ import annotations

import functools
import sys
import types
import typing
from itertools import zip_longest
from typing import Any


def is_model(kind: object) -> bool:
    return hasattr(kind, "model_validate")


def is_root_model(kind: object) -> bool:
    return getattr(kind, "__pydantic_root_model__", False)


def is_named_tuple(kind: object) -> bool:
    return isinstance(kind, type) and issubclass(kind, tuple) and hasattr(kind, "_fields")


def is_union(kind: object) -> bool:
    return typing.get_origin(kind) in (typing.Union, types.UnionType)


def find_qualifier(hint: object) -> str | None:
    """The qualifiers come from typing_extensions in older versions of Python."""
    name = getattr(typing.get_origin(hint), "_name", None)
    return name if name in ("Required", "NotRequired", "ReadOnly") else None


def unwrap(hint: Any) -> tuple[Any, list[Any]]:
    """Returns the type behind aliases, type variables and qualifiers, and the arguments of each `Annotated`."""
    origin, arguments = typing.get_origin(hint) or hint, typing.get_args(hint)
    if (arguments and origin in (typing.Annotated, typing.Final)) or find_qualifier(hint):
        kind, metadata = unwrap(arguments[0])
        return kind, [*reversed(arguments[1:]), *metadata]
    if isinstance(hint, typing.TypeVar):
        default: Any = getattr(hint, "has_default", bool)() and getattr(hint, "__default__", None)
        return unwrap(default or hint.__bound__ or typing.cast("Any", typing.Union)[hint.__constraints__ or Any])
    if hasattr(origin, "__supertype__"):
        return unwrap(origin.__supertype__)
    if hasattr(origin, "__value__"):
        return unwrap(read_hints(hint).get("value", origin.__value__))
    return hint, []


def read_hints(hint: Any) -> dict[str, Any]:
    """Returns the types of a class's fields, or an alias's `value`, with the arguments in place of type variables.

    Returns nothing if a type has a name that only a function's scope defines.
    """
    owner = typing.get_origin(hint) or hint
    try:
        hints = dict(_evaluate_hints(owner))
    except NameError:
        return {}

    is_generic = isinstance(owner, type) and typing.Generic in owner.__mro__
    for base in vars(owner).get("__orig_bases__", owner.__bases__) if is_generic else ():
        if isinstance(parent := typing.get_origin(base) or base, type):
            unbound = _evaluate_hints(parent)
            hints |= {name: one for name, one in read_hints(base).items() if hints.get(name) == unbound[name]}

    given: dict[Any, Any] = {}
    for variable, argument in zip_longest(getattr(owner, "__parameters__", ()), typing.get_args(hint)):
        # A default may name an earlier variable.
        if given and getattr(variable, "has_default", bool)() and argument in (None, variable.__default__):
            given[variable] = substitute(variable.__default__, given)
        elif argument is not None:
            given[variable] = argument
    return {name: substitute(one, given) for name, one in hints.items()}


def read_extra_hint(model: Any) -> Any:
    """Returns the type of a model's undeclared keys: https://docs.pydantic.dev/latest/concepts/models/#extra-data"""
    hint = read_hints(model).get("__pydantic_extra__")
    # `Page[int]` is a subclass of `Page`, and inherits the hint with its variables.
    for base in reversed(model.__mro__):
        generic = getattr(base, "__pydantic_generic_metadata__", {})
        if origin := generic.get("origin"):
            variables = origin.__pydantic_generic_metadata__["parameters"]
            hint = substitute(hint, dict(zip(variables, generic["args"], strict=False)))
    return typing.get_args(hint)[1] if typing.get_origin(hint) is dict and typing.get_args(hint) else Any


@functools.lru_cache(maxsize=1024)
def _evaluate_hints(owner: Any) -> dict[str, Any]:
    variables = {one.__name__: one for one in getattr(owner, "__type_params__", ())} or None
    if isinstance(owner, type):
        return typing.get_type_hints(owner, localns=variables and {**vars(owner), **variables}, include_extras=True)

    alias = types.SimpleNamespace(__annotations__={"value": owner.__value__})
    scope = getattr(sys.modules.get(owner.__module__), "__dict__", {})
    return typing.get_type_hints(alias, scope, {**(variables or {}), owner.__name__: owner}, include_extras=True)


def substitute(hint: Any, given: dict[Any, Any]) -> Any:
    """Replaces type variables, and "Self". Subscripting would miss those of a generic model, as in `list[Page[T]]`."""
    if isinstance(hint, typing.TypeVar):
        return given.get(hint, hint)
    if getattr(hint, "_name", None) == "Self":
        return given.get("Self", hint)

    origin: Any = typing.Union if is_union(hint) else typing.get_origin(hint) or hint
    parts = typing.get_args(hint) or getattr(hint, "__pydantic_generic_metadata__", {}).get("parameters", ())
    arguments = tuple(substitute(one, given) for one in parts)
    return hint if arguments == parts else origin[arguments if len(arguments) > 1 else arguments[0]]


def reads_raw(kind: Any, metadata: list[Any]) -> bool:
    """Whether a validator gets the whole value unparsed: https://docs.pydantic.dev/latest/concepts/validators/"""
    return (
        any(type(one).__name__ in ("BeforeValidator", "WrapValidator", "PlainValidator") for one in metadata)
        or getattr(kind, "__pydantic_custom_init__", False)
        or any(
            one.info.mode != "after" for one in list_validators(kind, "model_validators", "root_validators").values()
        )
    )


def reads_field_raw(kind: Any, name: str) -> bool:
    validators = list_validators(kind, "validators", "field_validators").values()
    return any(one.info.mode != "after" and {name, "*"} & set(one.info.fields) for one in validators)


def list_validators(kind: Any, *groups: str) -> dict[str, Any]:
    decorators = getattr(typing.get_origin(kind) or kind, "__pydantic_decorators__", None)
    return {key: one for group in groups for key, one in getattr(decorators, group, {}).items()}
