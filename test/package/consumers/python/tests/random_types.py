"""Builds random nested types, each with a value. Every class has `keep_days`, whose default the value overrides."""

import dataclasses
import json
import random
import types
from collections.abc import Sequence
from typing import Annotated, Any, Generic, Literal, NamedTuple, Optional, TypeVar, Union

import pydantic
from pydantic import BaseModel, Field, Json, RootModel
from pydantic.alias_generators import to_camel, to_pascal
from typing_extensions import NotRequired, TypeAliasType, TypedDict

T = TypeVar("T")
OneOrMany = TypeAliasType("OneOrMany", T | list[T], type_params=(T,))
ByName = TypeAliasType("ByName", dict[str, T], type_params=(T,))

SCALARS = [(str, "007"), (int, 8), (bool, False), (float, 0.5), (Literal["fast", "safe"], "safe")]
MODELS = ["model", "generic model", "forbidding model", "aliased model"]
CLASSES = [*MODELS, "dataclass", "generic dataclass", "pydantic dataclass", "TypedDict", "generic TypedDict"]
CONTAINERS = ["list", "sequence", "tuple", "pair", "dict", "optional", "alias", "one", "many", "by name", "root"]


class Sample(NamedTuple):
    hint: Any
    value: Any
    """What the handler must get."""
    given: Any
    """The value as JSON, with the names that an app in another language would use."""


class Builder:
    """Two builders with one seed build the same types, except that a newer one's classes may have the field `new`."""

    def __init__(self, seed: str, *, is_newer: bool) -> None:
        self.chance, self.is_newer, self.count = random.Random(seed), is_newer, 0

    def build_properties(self) -> Sample:
        return self.build_class(3, self.chance.choice(["model", "aliased model", "dataclass"]), is_in_model=False)

    def build(self, depth: int, *, is_in_model: bool) -> Sample:
        if depth == 0:
            hint, value = self.chance.choice(SCALARS)
            return Sample(hint, value, value)

        form = self.chance.choice(["class", "container", "container", "tagged", "untagged", "json"])
        if form == "container":
            return self.build_container(depth, is_in_model=is_in_model)
        if form in ("tagged", "untagged"):
            return self.build_union(depth, is_tagged=form == "tagged", is_in_model=is_in_model)

        sample = self.build_class(depth - 1, self.chance.choice([*CLASSES, "NamedTuple"]), is_in_model=is_in_model)
        is_json = form == "json" and is_in_model
        return Sample(Json[sample.hint], sample.value, json.dumps(sample.given)) if is_json else sample

    def build_container(self, depth: int, *, is_in_model: bool) -> Sample:
        form = self.chance.choice(CONTAINERS)
        # A single value that is a list would also fit the other member of `OneOrMany`.
        if form in ("one", "many"):
            hint, value, given = self.build_class(depth - 1, self.chance.choice(CLASSES), is_in_model=is_in_model)
        else:
            inner = depth - self.chance.randint(0, 1)
            hint, value, given = self.build(inner, is_in_model=is_in_model or form == "root")

        return {
            "list": lambda: Sample(list[hint], [value], [given]),
            "sequence": lambda: Sample(Sequence[hint], [value, value], [given, given]),
            "tuple": lambda: Sample(tuple[hint, ...], (value,), [given]),
            "pair": lambda: Sample(tuple[int, hint], (1, value), [1, given]),
            "dict": lambda: Sample(dict[str, hint], {"myKey": value}, {"myKey": given}),
            "optional": lambda: Sample(Optional[hint], value, given),  # noqa: UP045
            "alias": lambda: Sample(TypeAliasType(self.name("Alias"), hint), value, given),
            "one": lambda: Sample(OneOrMany[hint], value, given),
            "many": lambda: Sample(OneOrMany[hint], [value], [given]),
            "by name": lambda: Sample(ByName[hint], {"my_key": value}, {"my_key": given}),
            "root": lambda: Sample(RootModel[hint], RootModel[hint].model_construct(value), given),
        }[form]()

    def build_union(self, depth: int, *, is_tagged: bool, is_in_model: bool) -> Sample:
        """Without tags, the first class has a field of its own, and the last takes any value that lacks its fields."""
        options = {"is_in_model": is_in_model, "is_tagged": is_tagged}
        chosen = self.build_class(depth - 1, self.chance.choice(CLASSES), **options)
        others = [self.build_class(0, self.chance.choice(CLASSES), **options, has_content=one) for one in (True, False)]

        hints = [one.hint for one in (chosen, *others)]
        self.chance.shuffle(hints)
        if self.chance.random() < 0.3:
            hints[1:] = [TypeAliasType(self.name("Alias"), Union[tuple(hints[1:])])]  # noqa: UP007
        elif is_tagged and self.chance.random() < 0.6:
            hints = [Annotated[Union[tuple(hints)], Field(discriminator="kind")]]  # noqa: UP007
        return chosen._replace(hint=Union[tuple(hints)])  # noqa: UP007

    def build_class(self, depth, form, *, is_in_model, is_tagged=False, has_content=True) -> Sample:
        name = self.name("Class")
        content = self.build(depth, is_in_model=is_in_model or form in MODELS)
        is_generic = form.startswith("generic")

        samples = {f"content_{self.chance.choice('abc')}_{name.lower()}": content} if has_content else {}
        hints = {key: T if is_generic else one.hint for key, one in samples.items()}
        if is_tagged:
            samples["kind"], hints["kind"] = Sample(None, name, name), Literal[name]
        samples["keep_days"], hints["keep_days"] = Sample(int, 365, 365), int

        # A NamedTuple that a template has as a list can gain a required field only after the others.
        gains_field = self.chance.random() < 0.5 and self.is_newer and form != "NamedTuple"
        kind = declare(name, form, {**hints, **({"new": str} if gains_field else {})})
        hint = kind[content.hint] if is_generic else kind

        spell = self.chance.choice([to_camel, to_pascal, str])
        values = {key: one.value for key, one in samples.items()} | ({"new": None} if gains_field else {})
        return Sample(hint, construct(hint, form, values), {spell(key): one.given for key, one in samples.items()})

    def name(self, prefix: str) -> str:
        self.count += 1
        return f"{prefix}{chr(ord('a') + self.count // 26)}{chr(ord('a') + self.count % 26)}"


def declare(name: str, form: str, hints: dict[str, Any]) -> Any:
    is_dict = form.endswith("TypedDict")
    members = {"__annotations__": hints | {"keep_days": NotRequired[int]} if is_dict else hints, "__module__": __name__}
    base = TypedDict if is_dict else BaseModel if form in MODELS else NamedTuple if form == "NamedTuple" else None
    bases = (*filter(None, [base]), *([Generic[T]] if form.startswith("generic") else []))
    settings = {"forbidding model": {"extra": "forbid"}, "aliased model": {"alias_generator": to_camel}}.get(form)

    kind = types.new_class(
        name, bases, settings, lambda body: body.update(members, **{} if is_dict else {"keep_days": 1})
    )
    if form == "pydantic dataclass":
        return pydantic.dataclasses.dataclass(kind, kw_only=True)
    return dataclasses.dataclass(kind, kw_only=True) if form.endswith("dataclass") else kind


def construct(hint: Any, form: str, values: dict[str, Any]) -> Any:
    """Returns an instance without validating it."""
    if form in MODELS:
        return hint.model_construct(**values)
    if not form.endswith("dataclass"):
        return hint(**values)

    record = object.__new__(getattr(hint, "__origin__", hint))
    vars(record).update(values)
    return record


def describe(value: Any) -> Any:
    """Makes the instances of two builders comparable, and distinguishes `False` from 0."""
    if isinstance(value, BaseModel) or dataclasses.is_dataclass(value):
        members = {name: describe(one) for name, one in vars(value).items() if not name.startswith("_")}
        return type(value).__name__.partition("[")[0], members
    if isinstance(value, dict):
        return {key: describe(one) for key, one in value.items()}
    return type(value).__name__, [describe(one) for one in value] if isinstance(value, (list, tuple)) else value
