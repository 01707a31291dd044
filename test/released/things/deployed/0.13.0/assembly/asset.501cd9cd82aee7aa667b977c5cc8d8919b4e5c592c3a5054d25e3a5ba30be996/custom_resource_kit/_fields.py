"""Lists the fields of a dataclass, a TypedDict, a NamedTuple or a pydantic model, and matches them with properties.

One rule holds for all of them: `create_db` also matches `createDb` and `CreateDb`, as other languages write it. If
pydantic knows a field by an alias, the rule applies to that.
"""

from __future__ import annotations

import dataclasses
import typing
from collections.abc import Collection, Mapping
from dataclasses import MISSING
from typing import Any, NamedTuple

from ._types import find_qualifier, is_model, is_named_tuple, read_hints, substitute, unwrap

Config = Mapping[str, Any] | None
"""The settings of the enclosing model, or None if pydantic does not parse the value, so that no alias applies."""

Route = tuple[Any, ...]
"""The keys and indexes that lead to a part of a value. Only an `AliasPath` has more than one."""


class Field(NamedTuple):
    name: str
    hint: Any
    """Its type as pydantic applies it: with its discriminator, and without a TypedDict's qualifiers."""
    is_required: bool
    routes: list[Route]
    """Where the class looks for its value."""


def list_field_names(kind: Any) -> list[str] | None:
    """Returns None unless the type is a dataclass, a TypedDict or a pydantic model."""
    if is_model(kind):
        if not getattr(kind, "__pydantic_complete__", True):
            # pydantic itself resolves a forward reference only in the first validation.
            kind.model_rebuild(raise_errors=False)
        return list(kind.model_fields)
    if dataclasses.is_dataclass(kind):
        return [one.name for one in dataclasses.fields(kind) if one.init]
    # `typing.is_typeddict` does not know the TypedDict of typing_extensions.
    return list(kind.__annotations__) if hasattr(kind, "__required_keys__") else None


def list_init_variables(kind: Any) -> list[str]:
    hints = read_hints(kind) if dataclasses.is_dataclass(kind) else {}
    return [name for name, one in hints.items() if dataclasses.InitVar in (one, type(one))]


def list_fields(hint: Any, config: Config = None) -> list[Field]:
    kind = typing.get_origin(hint) or hint
    names = kind._fields if is_named_tuple(kind) else list_field_names(kind) or []
    # pydantic validates an `InitVar` like a field.
    names = names if config is None else [*names, *list_init_variables(kind)]
    hints = {} if is_model(kind) or not names else read_hints(hint)
    fields = [_read_field(kind, name, hints.get(name, typing.ForwardRef("unresolved")), config) for name in names]
    return [one._replace(hint=substitute(one.hint, {"Self": hint})) for one in fields]


def _read_field(kind: Any, name: str, hint: Any, config: Config) -> Field:
    if is_model(kind):
        own = kind.model_fields[name]
        return _describe(name, own.rebuild_annotation(), own.is_required(), [own], kind.model_config)

    if dataclasses.InitVar in (hint, type(hint)):
        hint = hint.type if isinstance(hint, dataclasses.InitVar) else Any

    qualifiers = []
    while qualifier := find_qualifier(hint):
        qualifiers.append(qualifier)
        [hint] = typing.get_args(hint)

    declared = getattr(kind, "__dataclass_fields__", {}).get(name)
    info = None if declared is None or find_default(declared) is declared else declared.default
    if declared is not None:
        is_required = declared.default is declared.default_factory if info is None else info.is_required()
    elif is_named_tuple(kind):
        is_required = name not in kind._field_defaults
    else:
        # With `from __future__ import annotations`, `__required_keys__` ignores Required and NotRequired.
        is_required = "Required" in qualifiers or ("NotRequired" not in qualifiers and name in kind.__required_keys__)

    # Outside a model, pydantic's `Field` is the default, or an argument of `Annotated`.
    return _describe(name, hint, is_required, [info, *unwrap(hint)[1]], config)


def _describe(name: str, hint: Any, is_required: bool, infos: list[Any], config: Config) -> Field:
    """:param infos: the objects that may be pydantic's `Field`"""
    if discriminator := getattr(infos[0], "discriminator", None):
        hint = typing.Annotated[hint, type(infos[0])(discriminator=discriminator)]
    if config is None or config.get("validate_by_alias") is False:
        return Field(name, hint, is_required, [(name,)])

    is_required = is_required and all(one.is_required() for one in infos if hasattr(one, "default_factory"))
    generator = config.get("alias_generator")
    generate = getattr(generator, "validation_alias", None) or getattr(generator, "alias", generator) or str
    # https://docs.pydantic.dev/latest/concepts/alias/#alias-priority
    own = [one for one in infos if generate is str or (getattr(one, "alias_priority", None) or 2) > 1]
    alias = next((found for one in own if (found := getattr(one, "validation_alias", None))), None) or generate(name)

    # An `AliasChoices` lists strings and `AliasPath`s.
    routes = [tuple(getattr(one, "path", [one])) for one in getattr(alias, "choices", [alias])]
    by_name = config.get("populate_by_name") or config.get("validate_by_name")
    return Field(name, hint, is_required, [*routes, (name,)] if by_name else routes)


def find_default(field: Any) -> Any:
    """Returns what has the `default` and the `default_factory`. In a dataclass, that may be pydantic's `Field`."""
    return field.default if hasattr(field.default, "default_factory") else field


def find_key(given: Mapping[str, object], name: str, names: Collection[str] = ()) -> str | None:
    """Finds a field in the properties.

    :param names: the names of all fields, each of which matches only itself
    """
    if name in given:
        return name
    plain = name.replace("_", "").lower()
    return next((key for key in given if key not in names and key.replace("_", "").lower() == plain), None)


def match_routes(fields: list[Field], given: Mapping[str, object]) -> list[tuple[Route, str | None]]:
    """Returns, for each field, the route by which its class accepts it, and its key, if the stack passes it."""
    taken = {route[0] for field in fields for route in field.routes}

    def match(routes: list[Route]) -> tuple[Route, str | None]:
        if len(routes[0]) == 1 and routes[0][0] in given:
            return routes[0], routes[0][0]
        found = [(one, key) for one in routes if (key := find_key(given, one[0], taken))]
        # pydantic takes the first route that leads to a value. Of those, the stack's own spelling wins.
        ranks = {(one, key): (follow(given, (key, *one[1:]))[1] is MISSING, key != one[0]) for one, key in found}
        return min(ranks, key=ranks.__getitem__) if ranks else ((), None)

    return [match(field.routes) for field in fields]


def follow(value: Any, steps: Route) -> tuple[Route, Any]:
    """Returns the route as the stack spells it, and the value at its end. Inside an `AliasPath`, spelling counts."""
    route: list[Any] = []
    for step in steps:
        key = find_key(value, str(step)) if isinstance(value, dict) else step
        is_index = isinstance(value, list) and isinstance(key, int) and -len(value) <= key < len(value)
        if not is_index and (key is None or not isinstance(value, dict)):
            return tuple(route), MISSING
        route.append(key)
        value = value[key]
    return tuple(route), value if tuple(route) == steps else MISSING


def match_fields(kind: Any, given: Mapping[str, object]) -> dict[str, str | None]:
    """Returns the key of each field's property, or None if the stack passes none."""
    fields = list_fields(kind)
    return {field.name: key for field, (_, key) in zip(fields, match_routes(fields, given), strict=True)}
