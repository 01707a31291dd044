"""mypy and pyright must reject each line that has a `type: ignore`, and accept the rest. This file never runs."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Literal

from custom_resource_kit import Found, Handler, NamedHandler, ReadResult, Request, Result
from custom_resource_kit.testing import LocalResource


@dataclass
class Policy:
    name: str


@dataclass
class PolicyOutputs:
    rule_count: int


handler = Handler(Policy, PolicyOutputs)
named = NamedHandler(Policy, PolicyOutputs, replace_on=["name"])
unmarked = NamedHandler(Policy, outputs=PolicyOutputs, replace_on=["name"], has_mark=False)
annotated: Handler[Policy, PolicyOutputs] = handler
annotated_named: NamedHandler[Policy, Literal[True], PolicyOutputs] = named


@handler.create
@handler.poll
@named.poll
def create(request: Request[Policy]) -> Result[PolicyOutputs]:
    return Result(pending=1) if request.pending is None else Result(outputs=PolicyOutputs(rule_count=0))


@handler.update
def update(request: Request[Policy]) -> Result[PolicyOutputs]:
    return create(request)


@handler.read
def read(request: Request[Policy]) -> ReadResult[PolicyOutputs] | None:
    return ReadResult(outputs=Policy("a"))  # type: ignore[arg-type]


@named.find
@unmarked.find
def find(request: Request[Policy]) -> Found | None: ...


@named.apply
@unmarked.apply
def apply(request: Request[Policy], found: Found | None) -> Result[PolicyOutputs]:
    if found is None:
        return Result(outputs={"rule_count": 0})  # type: ignore[arg-type]
    return Result(outputs=PolicyOutputs(rule_cuont=0))  # type: ignore[call-arg]


@named.apply  # type: ignore[arg-type]
def apply_with_any_outputs(request: Request[Policy], found: Found | None) -> Result:
    return Result(outputs={"rule_cuont": 0})


@handler.apply  # type: ignore[arg-type]
def apply_with_another_class(request: Request[Policy]) -> Result[Policy]:
    return Result(outputs=request.properties)


def use_the_classes() -> int:
    resource: LocalResource[Policy, PolicyOutputs] = LocalResource(named)
    LocalResource(handler).create(PolicyOutputs(0))  # type: ignore[arg-type]
    print(LocalResource(handler).outputs.rule_cuont)  # type: ignore[attr-defined]
    print(LocalResource(unmarked).create(Policy("a")).rule_cuont)  # type: ignore[attr-defined]
    LocalResource(named, stack_name="Shop", timeuot=1)  # type: ignore[call-overload]
    return resource.update(name="b").rule_count + LocalResource(named).update(Policy("c")).rule_count


plain = Handler(Policy)
plain_named = NamedHandler(Policy, replace_on=["name"])
earlier_annotations: tuple[Handler[Policy], NamedHandler[Policy], NamedHandler[Policy, Literal[False]]] = (
    plain,
    plain_named,
    NamedHandler(Policy, replace_on=["name"], has_mark=False),
)


@plain.create
def create_with_a_dict(request: Request[Policy]) -> Result:
    return Result(outputs={"rule_count": 0})


@plain.update
def update_with_a_dict(request: Request[Policy]) -> Result:
    return create_with_a_dict(request)


@plain.apply
def apply_without_a_result(request: Request[Policy]) -> None: ...


def use_keywords_and_strings(wrapper: Callable[[Any, Any], Any], unknown: Any) -> list[str | list[str]]:
    resource: LocalResource = LocalResource(plain)
    print(LocalResource(plain).outputs.rule_count)  # type: ignore[attr-defined]
    return [
        resource.create(name="a")["rule_count"],
        LocalResource(plain, stack_name="Shop").create({"name": "a"})["rule_count"],
        LocalResource(plain_named).create(Policy("a"))["rule_count"],
        LocalResource(Handler()).create(name="a")["rule_count"],
        LocalResource(NamedHandler(replace_on=["name"])).create(name="a")["rule_count"],
        LocalResource(wrapper).create({"name": "a"})["rule_count"],
        LocalResource(unknown).create({"name": "a"})["rule_count"],
    ]
