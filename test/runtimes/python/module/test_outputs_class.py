"""A handler that declares its outputs' class: what it responds, and what `LocalResource` returns."""

from dataclasses import dataclass, field
from typing import Any, Literal, TypedDict

import pytest
from custom_resource_kit import Handler, NamedHandler, ReadResult, Result
from custom_resource_kit.testing import LocalResource
from support import CONTEXT, an_event


@dataclass
class Policy:
    name: str
    rules: list[str] = field(default_factory=list)


@dataclass
class Counts:
    rule_count: int


@dataclass(frozen=True)
class Everything:
    version: str
    count: int
    ratio: float
    is_active: bool
    state: Literal["on", "off"]
    hosts: list[str]
    nested: Counts
    limit: int | None
    note: str | None = "none"


def a_handler(kind: type | None, outputs: object, *, no_echo: bool = False) -> Any:
    handler = Handler(dict, kind)
    handler.apply(lambda request: Result(outputs=outputs, no_echo=no_echo))
    return handler


@pytest.mark.parametrize("is_named", [False, True])
def test_a_resource_takes_and_returns_instances(is_named: bool) -> None:
    things: set[str] = set()

    def apply(request: Any, found: object = None) -> Result[Counts]:
        things.add(request.properties.name)
        return Result(outputs=Counts(len(request.properties.rules)))

    handler: Any = Handler(Policy, Counts)
    if is_named:
        handler = NamedHandler(Policy, Counts, replace_on=["name"], has_mark=False)
        handler.find(lambda request: request.properties.name in things)
        handler.delete(lambda request, found: things.remove(request.properties.name))
    handler.apply(apply)
    resource = LocalResource(handler)

    assert resource.create(Policy("a")).rule_count == 0
    assert resource.update(Policy("a", ["read"])) == Counts(1)
    assert resource.update(rules=["read", "write"]) == Counts(2)
    assert resource.update_and_roll_back(Policy("a")) == resource.outputs == Counts(2)


@pytest.mark.parametrize("limit", [0, None])
def test_each_output_has_its_declared_type(limit: int | None) -> None:
    outputs = Everything("1.0", 0, 2.0, False, "on", ["7", "true"], Counts(3), limit, note=None)

    assert repr(LocalResource(a_handler(Everything, outputs)).create()) == repr(outputs)


def test_a_typed_dict_lacks_an_output_that_was_omitted() -> None:
    class Outputs(TypedDict, total=False):
        port: int
        note: str

    assert LocalResource(a_handler(Outputs, Outputs(port=80))).create() == {"port": 80}


def test_a_model_responds_with_its_fields_names_and_is_validated_once() -> None:
    pydantic = pytest.importorskip("pydantic", exc_type=ImportError)

    class Outputs(pydantic.BaseModel, strict=True):
        rule_count: int = pydantic.Field(alias="RuleCount")

        @pydantic.field_validator("rule_count")
        @classmethod
        def add_default_rule(cls, count: int) -> int:
            return count + 1

    handler = a_handler(Outputs, Outputs(RuleCount=1))

    assert handler(an_event("Create", {}), CONTEXT)["Data"] == {"rule_count": "2"}
    assert LocalResource(handler).create() == Outputs(RuleCount=1)


def test_a_field_that_only_a_subclass_has_is_not_sent() -> None:
    @dataclass
    class Row(Counts):
        dsn: str

    assert a_handler(Counts, Row(1, "private"))(an_event("Create", {}), CONTEXT)["Data"] == {"rule_count": "1"}


def test_without_the_class_the_outputs_are_strings() -> None:
    assert LocalResource(a_handler(None, Counts(0))).create() == {"rule_count": "0"}


def test_with_the_class_a_dict_still_works() -> None:
    assert LocalResource(a_handler(Counts, {"rule_count": 0})).create() == Counts(0)


@pytest.mark.parametrize(
    ("outputs", "issue"),
    [(None, "is missing"), ({"ruleCount": 0}, "is missing"), ({"rule_count": "many"}, "must be a whole number.*")],
)
def test_outputs_that_do_not_fit_the_class_fail_a_test_but_no_deployment(outputs: object, issue: str) -> None:
    resource = LocalResource(a_handler(Counts, outputs))

    with pytest.raises(AssertionError, match=rf"^outputs.rule_count {issue}. Return Result\(outputs=Counts\(...\)\)"):
        resource.create()

    resource.delete()


def test_a_resource_that_does_not_exist_has_no_instance() -> None:
    with pytest.raises(RuntimeError, match="does not exist"):
        _ = LocalResource(a_handler(Counts, None)).outputs


def test_secret_outputs_of_an_instance_are_masked() -> None:
    @dataclass
    class Login:
        password: str

    @dataclass
    class Address:
        url: str

    masking = Handler(dict, Address)
    masking.apply(lambda request: Result(outputs=Address(f"https://u:{request.mask('birch-lagoon')}@db")))
    by_name, declared = a_handler(Login, Login("a")), a_handler(Address, Address("a"), no_echo=True)

    handlers = [masking, by_name, declared, a_handler(Address, Address("a"))]
    assert [one(an_event("Create", {}), CONTEXT)["NoEcho"] for one in handlers] == [True, True, True, False]


@pytest.mark.parametrize("outputs", [dict, Counts(0), ["name"]])
def test_the_outputs_must_be_a_class_with_fields(outputs: Any) -> None:
    with pytest.raises(TypeError, match="The outputs must be a dataclass, a TypedDict or a pydantic 2 model"):
        Handler(Policy, outputs)
    with pytest.raises(TypeError, match="The outputs must be"):
        NamedHandler(Policy, outputs, replace_on=["name"])


def test_an_annotation_can_name_or_omit_the_class() -> None:
    assert Handler[Policy](Policy)
    assert Handler[Policy, Counts] | NamedHandler[Policy] | NamedHandler[Policy, Literal[True], Counts] | None
    assert Result[Counts] | ReadResult[Counts] | LocalResource[Policy, Counts] | LocalResource[Policy] | None
    assert Result[Counts](outputs=Counts(0)) == Result(outputs=Counts(0))
