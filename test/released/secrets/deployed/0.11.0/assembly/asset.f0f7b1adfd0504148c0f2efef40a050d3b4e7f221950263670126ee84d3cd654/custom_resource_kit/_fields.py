"""Matches the properties of a request with the fields of a dataclass, a TypedDict or a pydantic model.

One rule holds for all of them: `create_db` also matches `createDb` and `CreateDb`, as other languages write it. If a
field of a model has an alias, the rule applies to that.
"""

from __future__ import annotations

import dataclasses
import types
import typing
from collections.abc import Collection, Mapping
from typing import Any, NamedTuple


def is_model(kind: object) -> bool:
    """Whether a type is a model of pydantic 2, which the handler may lack."""
    return hasattr(kind, "model_validate")


def is_root_model(kind: object) -> bool:
    return getattr(kind, "__pydantic_root_model__", False)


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


def unwrap(kind: Any) -> Any:
    """Returns the type behind a NewType, a type alias, `Annotated`, or a qualifier such as `NotRequired`."""
    if (aliased := getattr(kind, "__supertype__", None) or getattr(kind, "__value__", None)) is not None:
        return unwrap(aliased)
    origin = typing.get_origin(kind)
    return unwrap(typing.get_args(kind)[0]) if origin is typing.Annotated or is_qualifier(origin) else kind


def list_metadata(hint: Any) -> list[Any]:
    """Returns the arguments of each `Annotated` that `unwrap` removes, the last one first."""
    if typing.get_origin(hint) is typing.Annotated:
        return [*reversed(hint.__metadata__), *list_metadata(typing.get_args(hint)[0])]
    aliased = getattr(hint, "__supertype__", None) or getattr(hint, "__value__", None)
    return [] if aliased is None else list_metadata(aliased)


def is_qualifier(origin: object) -> bool:
    """The qualifiers come from typing_extensions in older versions of Python."""
    return getattr(origin, "_name", None) in ("Required", "NotRequired", "ReadOnly")


def find_key(given: Mapping[str, object], name: str, names: Collection[str] = ()) -> str | None:
    """Finds a field in the properties.

    :param names: the names of all fields, each of which matches only itself
    """
    if name in given:
        return name
    plain = name.replace("_", "").lower()
    return next((key for key in given if key not in names and key.replace("_", "").lower() == plain), None)


def match_fields(
    kind: Any, given: Mapping[str, object], config: Mapping[str, object] | None = None
) -> dict[str, str | None]:
    """Returns the key of each field's property, or None if the stack passes none.

    :param config: the settings of the enclosing model, inside which a dataclass or a TypedDict has aliases, too
    """
    config = kind.model_config if is_model(kind) else config
    return {name: match[1] if match else None for name, match in _match_names(kind, given, config).items()}


class _Rank(NamedTuple):
    """How badly a union's option fits a value. The lowest wins, and each member only breaks a tie of those above."""

    has_other_literal: bool
    """A `Literal` field has a value that the option does not allow."""
    ignored_count: int
    """How many properties no field matches."""
    has_fields: bool
    """A mapping comes before a class, because it keeps every name as it is."""
    minus_exact_names: int
    """The negated number of properties that are spelled as their fields are."""


class _Attempt(NamedTuple):
    rank: _Rank
    ignored: list[str]
    renamed: object


@dataclasses.dataclass(frozen=True)
class Renamer:
    """Adds properties under the names that pydantic expects, at any depth. It would drop them without an error."""

    ignored: list[str]
    """Receives the paths of the properties that no field matches."""
    is_read_raw: bool = False
    """Whether a validator gets the value before pydantic does. It may read the stack's names, so none is removed."""
    config: Mapping[str, object] = dataclasses.field(default_factory=dict)
    """The settings of the enclosing model, which a dataclass or a TypedDict in it inherits."""

    def rename(self, kind: Any, value: Any, path: str) -> Any:
        if not self.is_read_raw and _reads_raw(kind):
            return dataclasses.replace(self, is_read_raw=True).rename(kind, value, path)
        kind = unwrap(kind)
        origin, arguments = typing.get_origin(kind), typing.get_args(kind)
        if is_root_model(kind):
            return self.rename(find_annotation(kind, "root"), value, path)
        if origin in (typing.Union, types.UnionType):
            return self._rename_union(arguments, value, path)
        if isinstance(value, list) and arguments:
            kinds = arguments if len(arguments) == len(value) and ... not in arguments else [arguments[0]] * len(value)
            return [self.rename(kinds[n], one, f"{path}[{n}]") for n, one in enumerate(value)]
        if isinstance(value, dict) and list_field_names(kind) is not None:
            config = kind.model_config if is_model(kind) else getattr(kind, "__pydantic_config__", self.config)
            return dataclasses.replace(self, config=config)._rename_members(kind, value, path)
        if isinstance(value, dict) and arguments:
            return {key: self.rename(arguments[-1], one, f"{path}.{key}") for key, one in value.items()}
        return value

    def _rename_union(self, options: tuple[Any, ...], value: object, path: str) -> object:
        """Uses the option that fits best, or the first of several."""
        attempts = [self._try_option(one, value, path) for one in options if _may_hold(unwrap(one), value)]
        if not attempts:
            return value

        best = min(attempts, key=lambda one: one.rank)
        self.ignored.extend(best.ignored)
        return best.renamed

    def _try_option(self, option: Any, value: object, path: str) -> _Attempt:
        trial = dataclasses.replace(self, ignored=[])
        renamed = trial.rename(option, value, path)

        kind = unwrap(option)
        config = getattr(kind, "model_config", self.config)
        matches = _match_names(kind, value, config).values() if isinstance(value, dict) else ()
        rank = _Rank(
            has_other_literal=isinstance(value, dict) and _has_other_literal(kind, value),
            ignored_count=len(trial.ignored),
            has_fields=list_field_names(kind) is not None,
            minus_exact_names=-sum(expected == key for expected, key in filter(None, matches)),
        )
        return _Attempt(rank, trial.ignored, renamed)

    def _rename_members(self, kind: Any, given: dict[str, object], path: str) -> dict[str, object]:
        extra = self.config.get("extra")
        # Only a model lists the aliases that a generator has given to its fields.
        if self.config.get("alias_generator") and not is_model(kind):
            return given
        matches = {name: match for name, match in _match_names(kind, given, self.config).items() if match}
        unmatched = [key for key in given if all(key != one for _, one in matches.values())]
        self.ignored.extend(f"{path}.{key}" for key in unmatched if extra != "allow")
        # The stack's names stay if they can, because a validator may read them.
        renamed = {key: given[key] for key in (unmatched if extra == "forbid" else given)}
        for name, (expected, key) in matches.items():
            renamer = dataclasses.replace(self, is_read_raw=self.is_read_raw or _reads_field_raw(kind, name))
            member = renamer.rename(find_annotation(kind, name), given[key], f"{path}.{key}")
            renamed[key if extra == "forbid" and self.is_read_raw else expected] = member
        return renamed


def _reads_raw(kind: Any) -> bool:
    """Whether a validator gets the whole value unparsed: https://docs.pydantic.dev/latest/concepts/validators/"""
    annotations = {type(one).__name__ for one in getattr(kind, "__metadata__", ())}
    return (
        not annotations.isdisjoint(("BeforeValidator", "WrapValidator", "PlainValidator"))
        or getattr(unwrap(kind), "__pydantic_custom_init__", False)
        or bool(_list_raw_validators(unwrap(kind), "model_validators", "root_validators"))
    )


def _reads_field_raw(kind: Any, name: str) -> bool:
    return any({name, "*"} & set(one.fields) for one in _list_raw_validators(kind, "field_validators", "validators"))


def _list_raw_validators(kind: Any, *groups: str) -> list[Any]:
    decorators = getattr(kind, "__pydantic_decorators__", None)
    validators = [one.info for group in groups for one in getattr(decorators, group, {}).values()]
    return [one for one in validators if one.mode != "after"]


def copy_field_validators(kind: Any, names: Collection[str]) -> dict[str, Any]:
    """Returns the validators of these fields, for another model that has them."""
    from pydantic import field_validator

    copies = {}
    for key, validator in getattr(getattr(kind, "__pydantic_decorators__", None), "field_validators", {}).items():
        if fields := [name for name in names if {name, "*"} & set(validator.info.fields)]:
            decorate: Any = field_validator(*fields, mode=validator.info.mode)
            # The function is bound to its own class, and must stay so.
            copies[key] = decorate(staticmethod(validator.func))
    return copies


def _has_other_literal(kind: Any, given: dict[str, object]) -> bool:
    for name, key in match_fields(kind, given).items():
        hint = unwrap(find_annotation(kind, name))
        allowed = [getattr(one, "value", one) for one in typing.get_args(hint)]
        if key is not None and typing.get_origin(hint) is typing.Literal and given[key] not in allowed:
            return True
    return False


def _may_hold(kind: Any, value: object) -> bool:
    origin = typing.get_origin(kind) or kind
    is_mapping = list_field_names(kind) is not None or (isinstance(origin, type) and issubclass(origin, Mapping))
    is_sequence = origin is not typing.Literal and bool(typing.get_args(kind)) and not is_mapping
    return is_mapping if isinstance(value, dict) else is_sequence


def _match_names(
    kind: Any, given: Mapping[str, object], config: Mapping[str, object] | None
) -> dict[str, tuple[str, str] | None]:
    """Returns, for each field, the name under which the type accepts it, and the key of its property.

    :param config: pydantic's settings, or None if pydantic does not parse the type, so that no alias applies
    """
    accepted = {name: list_accepted_names(kind, name, config) for name in list_field_names(kind) or []}
    taken = {one for names in accepted.values() for one in names}
    matches: dict[str, tuple[str, str] | None] = {}
    for name, names in accepted.items():
        candidates = [one for one in names if one in given] or names
        matches[name] = next(((one, key) for one in candidates if (key := find_key(given, one, taken))), None)
    return matches


def list_accepted_names(kind: Any, name: str, config: Mapping[str, object] | None) -> list[str]:
    if config is None or (alias := find_alias(kind, name)) is None:
        return [name]
    # An `AliasChoices` lists strings and `AliasPath`s, each of which begins with the name of a property.
    aliases = [one if isinstance(one, str) else one.path[0] for one in getattr(alias, "choices", [alias])]
    by_name = config.get("populate_by_name") or config.get("validate_by_name")
    return [*aliases, name] if by_name else aliases


def find_alias(kind: Any, name: str) -> Any:
    if is_model(kind):
        return kind.model_fields[name].validation_alias
    # In a dataclass or a TypedDict, a `Field` is the default, or an argument of `Annotated`.
    hint = _read_type_hint(kind, name)
    candidates = [getattr(getattr(kind, "__dataclass_fields__", {}).get(name), "default", None)]
    for one in (hint, *typing.get_args(hint)[:1]):
        candidates += getattr(one, "__metadata__", ())
    return next((alias for one in candidates if (alias := getattr(one, "validation_alias", None))), None)


def find_annotation(kind: Any, name: str) -> Any:
    alias = find_alias(kind, name)
    # With an `AliasPath`, the field's type is only that of a part of the property.
    if any(hasattr(one, "path") for one in getattr(alias, "choices", [alias])):
        return Any
    return kind.model_fields[name].rebuild_annotation() if is_model(kind) else _read_type_hint(kind, name)


def find_hint(kind: Any, name: str) -> Any:
    """Returns a field's type as pydantic applies it: with its discriminator, and without a TypedDict's qualifiers."""
    if is_model(kind):
        field = kind.model_fields[name]
        hint = field.rebuild_annotation()
    else:
        field = getattr(getattr(kind, "__dataclass_fields__", {}).get(name), "default", None)
        hint = _strip_qualifiers(_read_type_hint(kind, name))

    if not (discriminator := getattr(field, "discriminator", None)):
        return hint
    return typing.Annotated[hint, type(field)(discriminator=discriminator)]


def _strip_qualifiers(hint: Any) -> Any:
    return _strip_qualifiers(typing.get_args(hint)[0]) if is_qualifier(typing.get_origin(hint)) else hint


def _read_type_hint(kind: Any, name: str) -> Any:
    try:
        return typing.get_type_hints(kind, include_extras=True)[name]
    except NameError:
        # pydantic also resolves the names of a function's scope.
        return Any
