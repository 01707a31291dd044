"""Values that pydantic reads in a way of its own. The stack passes 365 days, and the default is 1."""

import dataclasses
from typing import Annotated, Any, Generic, Literal, TypeVar

import pytest
from custom_resource_kit.testing import DeploymentFailed

pytest.importorskip("pydantic_core", exc_type=ImportError)
import pydantic
from pydantic import AfterValidator, BaseModel, ConfigDict, Field, create_model
from pydantic.alias_generators import to_pascal
from test_outdated import delete
from test_pydantic import parse


@dataclasses.dataclass
class Rule:
    keep_days: int = 1


@dataclasses.dataclass
class Computed:
    keep_days: dataclasses.InitVar[int] = 1
    hours: int = dataclasses.field(init=False)

    def __post_init__(self, keep_days: int) -> None:
        self.hours = keep_days * 24


@pytest.mark.parametrize(
    ("kind", "given", "issue"),
    [
        (Computed, {"keep_days": 365}, r"properties.keep_days is an InitVar \(declare it as a field\)"),
        (Computed, {"keepDays": 365}, "properties.keepDays is an InitVar"),
    ],
)
def test_an_init_var_that_would_get_its_default_is_rejected(kind: type, given: dict[str, object], issue: str) -> None:
    with pytest.raises(DeploymentFailed, match=issue):
        parse(kind, given)

    assert type(delete(kind, given)) is kind


@pytest.mark.parametrize("key", ["keep_days", "keepDays"])
@pytest.mark.parametrize("config", [{}, {"alias_generator": to_pascal}])
def test_in_a_model_an_init_var_gets_its_value(key: str, config: Any, caplog: pytest.LogCaptureFixture) -> None:
    kind = create_model("Properties", __config__=config, rule=(Computed, ...))

    assert parse(kind, {"rule": {key: 365}}).rule.hours == 365 * 24
    assert "does not declare" not in caplog.text


def test_in_a_model_the_class_of_an_init_var_gets_its_value() -> None:
    @dataclasses.dataclass
    class Outer:
        rule: dataclasses.InitVar[Rule]

        def __post_init__(self, rule: Rule) -> None:
            self.days = rule.keep_days

    assert (
        parse(create_model("Properties", outer=(Outer, ...)), {"outer": {"rule": {"keepDays": 365}}}).outer.days == 365
    )


def test_the_hook_of_an_outdated_dataclass_gets_its_init_var() -> None:
    outdated = dataclasses.make_dataclass("Outdated", [("new", str)], bases=(Computed,), kw_only=True)

    assert delete(create_model("Properties", rule=(outdated, ...)), {"rule": {"keepDays": 2}}).rule.hours == 48


def test_a_hook_does_not_get_none_for_a_new_init_var() -> None:
    @dataclasses.dataclass
    class Database:
        name: str
        stage: dataclasses.InitVar[str]

        def __post_init__(self, stage: str) -> None:
            self.name = f"{stage}-{self.name}"

    assert delete(create_model("Properties", db=(Database, ...)), {"db": {"name": "shop"}}).db.name == "shop"


def test_a_new_init_var_does_not_get_the_value_of_the_next_one() -> None:
    @dataclasses.dataclass
    class Database:
        name: str
        stage: dataclasses.InitVar[str]
        region: dataclasses.InitVar[str] = "eu"

        def __post_init__(self, stage: str, region: str = "eu") -> None:  # noqa: RUF033
            self.name = f"{stage}-{region}-{self.name}"

    stored = {"db": {"name": "shop", "region": "ap"}}

    assert delete(create_model("Properties", db=(Database, ...)), stored).db.name == "shop"


def test_an_init_var_that_the_stack_omits_keeps_its_default() -> None:
    assert parse(Computed, {"other": 1}).hours == 24


class Rules(BaseModel, extra="allow"):
    __pydantic_extra__: dict[str, Rule] = Field(init=False)
    owner_name: str = ""


def test_a_typed_extra_gets_its_value_and_a_field_in_another_spelling_is_no_extra() -> None:
    rules = parse(Rules, {"dailyLogs": {"keepDays": 365}, "ownerName": "ann"})

    assert (rules.model_extra, rules.owner_name) == ({"dailyLogs": Rule(365)}, "ann")


T = TypeVar("T")
U = TypeVar("U")


class Named(BaseModel, Generic[T], extra="allow"):
    __pydantic_extra__: dict[str, T]


class NamedLists(Named[list[U]], Generic[U]): ...


@pytest.mark.parametrize(
    ("kind", "given", "expected"),
    [
        (Named[Rule], {"keepDays": 365}, {"keep_days": 365}),
        (NamedLists[Rule], [{"keepDays": 365}], [{"keep_days": 365}]),
    ],
)
def test_a_generic_extra_gets_its_value(kind: type, given: object, expected: object) -> None:
    # pydantic 2.8 ignores the argument, and returns a dict.
    rules = pydantic.TypeAdapter(Rule | list[Rule])

    assert rules.validate_python(parse(kind, {"logs": given}).logs) == rules.validate_python(expected)


def test_a_typed_extra_of_an_outdated_model_is_an_instance() -> None:
    outdated = create_model("Outdated", __base__=Rules, new=(str, ...))

    assert delete(outdated, {"logs": {"keepDays": 365}}).model_extra == {"logs": Rule(365)}


@pytest.mark.parametrize(
    ("hint", "given", "expected"),
    [
        (Rule | dict, {"keepDays": 365}, Rule(365)),
        (list[Rule | dict], [{"keepDays": 365}], [Rule(365)]),
        (Rule | Any, {"keepDays": 365, "other": 1}, Rule(365)),
        (Rule | dict[str, Annotated[int, AfterValidator(lambda one: one * 2)]], {"a": 5}, {"a": 10}),
        (dict | Rule, {"keepDays": 365}, {"keepDays": 365}),
        (Rule | dict[str, int], {"keep_days": 365}, Rule(365)),
        (dict[str, Rule] | dict, {"a": {"keepDays": 365}}, {"a": Rule(365)}),
        (Annotated[Rule | dict, AfterValidator(lambda one: Rule(one.keep_days * 2))], {"keepDays": 365}, Rule(730)),
    ],
)
def test_a_union_with_a_dict_keeps_its_value_in_a_pydantic_dataclass(
    hint: Any, given: object, expected: object
) -> None:
    kind = pydantic.dataclasses.dataclass(dataclasses.make_dataclass("Properties", [("rule", hint)]))

    assert parse(kind, {"rule": given}).rule == expected


def test_such_a_union_reports_a_key_that_its_class_drops(caplog: pytest.LogCaptureFixture) -> None:
    kind = pydantic.dataclasses.dataclass(dataclasses.make_dataclass("Properties", [("rule", Rule | dict)]))

    rule = parse(kind, {"rule": {"days": 2}}).rule

    assert rule == {"days": 2} or "does not declare properties.rule.days" in caplog.text


def test_an_optional_dict_of_classes_is_not_such_a_union() -> None:
    noted = dataclasses.make_dataclass("Noted", [("keep_days", int), ("note", str | None)])
    kind = pydantic.dataclasses.dataclass(
        dataclasses.make_dataclass("Properties", [("rules", dict[str, noted] | None)])
    )

    assert parse(kind, {"rules": {"myKey": {"keepDays": 365}}}).rules == {"myKey": noted(365, None)}


def test_such_a_union_does_not_change_how_the_other_fields_are_parsed() -> None:
    fields = [("rule", Rule | dict), ("note", str | None), ("tier", Literal[1, 2])]
    kind = pydantic.dataclasses.dataclass(dataclasses.make_dataclass("Properties", fields))

    assert parse(kind, {"rule": {"keepDays": 365}, "tier": "2"}) == kind(Rule(365), None, 2)


def test_an_outdated_pydantic_dataclass_with_such_a_union_has_instances() -> None:
    fields = [("rule", Rule | dict), ("other", Rule), ("new", str)]
    kind = pydantic.dataclasses.dataclass(dataclasses.make_dataclass("Properties", fields))

    deleted = delete(kind, {"rule": {"keepDays": 365}, "other": {"keepDays": 7}})

    assert (deleted.rule, deleted.other, deleted.new) == (Rule(365), Rule(7), None)


def test_a_generated_alias_wins_over_one_with_a_low_priority() -> None:
    @dataclasses.dataclass
    class Aliased:
        keep_days: int = Field(1, alias="days", alias_priority=1)

    kind = create_model("Properties", __config__=ConfigDict(alias_generator=to_pascal), rule=(Aliased, ...))

    assert parse(kind, {"rule": {"keepDays": 365}}).rule.keep_days == 365
