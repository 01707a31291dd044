"""Declares resources whose properties have random types and values. As a script, it prints their template."""

import json
import os
import random
from collections.abc import Callable
from dataclasses import dataclass, make_dataclass
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID

from aws_cdk import App, Fn, Stack
from aws_cdk.assertions import Template
from custom_resource_kit.cdk import define_construct
from defined import import_provider
from pydantic import HttpUrl, create_model

SEED = os.environ.get("FUZZ_SEED", "20261217")
# A stack can have 500 resources.
COUNT = 300

chance = random.Random(SEED)


class Shape(NamedTuple):
    hint: Any
    draw: Callable[[], Any]
    is_ambiguous: bool = False
    """Whether it has a union, so that a value may arrive as another one."""


def draw_string() -> str:
    return chance.choice(["", "a", "B", "ä", "😀", "5", "1.0", "true", "2027-01-03", "a b", "https://example.org/"])


def draw_datetime() -> datetime:
    zone = chance.choice([None, timezone.utc, timezone(timedelta(hours=-9, minutes=-30))])
    return datetime(1900, 1, 1, tzinfo=zone) + timedelta(microseconds=chance.randrange(2**53))


def draw_timedelta() -> timedelta:
    return timedelta(**{chance.choice(["days", "seconds", "microseconds"]): chance.randint(-99_999, 99_999)})


SCALARS = [
    Shape(str, draw_string),
    Shape(int, lambda: chance.choice([0, 1, -7, 500_000_000, 2**53 - 1])),
    Shape(float, lambda: chance.choice([0.0, 1.0, -0.1, 1e-7, chance.random()])),
    Shape(bool, lambda: chance.random() < 0.5),
    Shape(HttpUrl, lambda: HttpUrl(f"https://Example.org:{chance.choice([443, 8443])}/{draw_string()}")),
    Shape(date, lambda: draw_datetime().date()),
    Shape(datetime, draw_datetime),
    Shape(timedelta, draw_timedelta),
    Shape(UUID, lambda: UUID(int=chance.getrandbits(128))),
    Shape(Decimal, lambda: Decimal(chance.randint(-(10**20), 10**20)).scaleb(chance.randint(-25, 5))),
]


def draw_shape(depth: int) -> Shape:
    form = chance.choice(["scalar", "set", "scalars", *(["list", "dict", "class", "classes"] * 2 if depth else [])])
    if form == "scalar":
        return chance.choice(SCALARS)
    if form == "set":
        element = chance.choice(SCALARS)
        return Shape(set[element.hint], lambda: set(draw_several(element)))
    if form == "scalars":
        return unite(*chance.sample(SCALARS, 2))

    part = draw_shape(depth - 1)
    if form == "list":
        return Shape(list[part.hint], lambda: draw_several(part), part.is_ambiguous)
    if form == "dict":
        return Shape(dict[str, part.hint], lambda: dict(zip("abcd", draw_several(part))), part.is_ambiguous)
    if form == "class":
        return wrap(part, "value")
    return unite(wrap(part, "value"), wrap(chance.choice([part, *SCALARS]), chance.choice(["value", "other"])))


def draw_several(shape: Shape) -> list[Any]:
    return [shape.draw() for _ in range(chance.randint(0, 4))]


def unite(first: Shape, second: Shape) -> Shape:
    return Shape(first.hint | second.hint, lambda: chance.choice([first, second]).draw(), is_ambiguous=True)


def wrap(part: Shape, name: str) -> Shape:
    is_model = chance.random() < 0.5
    kind = (
        create_model("Model", **{name: (part.hint, ...)}) if is_model else make_dataclass("Data", [(name, part.hint)])
    )
    return Shape(kind, lambda: kind(**{name: part.draw()}), part.is_ambiguous)


@dataclass
class Case:
    id: str
    kind: Any
    value: Any
    is_ambiguous: bool
    error: str | None = None


def declare_cases(stack: Stack) -> list[Case]:
    """Every second resource has a token beside its value."""
    chance.seed(SEED)
    provider = import_provider(stack)
    cases = []
    for index in range(COUNT):
        shape = draw_shape(depth=3)
        kind = create_model("Properties", name=(str, ...), value=(shape.hint, ...))
        case = Case(f"Case{index}", kind, shape.draw(), shape.is_ambiguous)
        name = Fn.import_value("Name") if index % 2 else "acme"
        try:
            define_construct("Custom::Case", kind)(stack, case.id, provider=provider, name=name, value=case.value)
        except TypeError as error:
            case.error = str(error)
        cases.append(case)
    return cases


if __name__ == "__main__":
    stack = Stack(App(), "Shop")
    declare_cases(stack)
    print(json.dumps(Template.from_stack(stack).to_json()))
