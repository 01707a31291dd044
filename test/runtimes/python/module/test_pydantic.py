"""Properties and outputs that are pydantic models."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated, Any, Literal

import pytest
from custom_resource_kit import Handler, ReadResult, Request, Result
from custom_resource_kit._secrets import mask_secrets, register_secret
from custom_resource_kit.testing import DeploymentFailed, LocalResource
from support import CONTEXT, an_event

pytest.importorskip("pydantic_core", exc_type=ImportError)
pydantic = pytest.importorskip("pydantic")
to_camel = pytest.importorskip("pydantic.alias_generators").to_camel


class License(pydantic.BaseModel):
    key: pydantic.SecretStr = pydantic.Field(alias="LicenseKey")
    seats: int = pydantic.Field(gt=0)
    expires: date = date(2030, 1, 1)


class Outputs(pydantic.BaseModel):
    seats: int


def build_handler(deleted: list[License]) -> Handler[License]:
    handler = Handler(License, replace_on=["key", "expires"])
    handler.delete(lambda request: deleted.append(request.properties))

    @handler.apply
    def apply(request: Request[License]) -> Result:
        return Result(outputs=Outputs(seats=request.properties.seats))

    return handler


def test_a_model_validates_the_properties_without_quoting_them() -> None:
    resource = LocalResource(build_handler([]))

    assert resource.create(LicenseKey="a", seats="3") == {"seats": "3"}
    with pytest.raises(DeploymentFailed, match=r"properties\.seats: ") as failure:
        resource.update(seats="hunter2")
    assert "hunter2" not in str(failure.value)


@pytest.mark.parametrize("change", [{"LicenseKey": "b"}, {"expires": "2031-01-01"}])
def test_a_converted_value_is_compared_as_the_stack_passes_it(change: dict[str, str]) -> None:
    deleted: list[License] = []
    resource = LocalResource(build_handler(deleted))
    resource.create(LicenseKey="a", seats=1)

    resource.update(seats=2)
    resource.update(**change)

    assert [(one.key.get_secret_value(), one.seats) for one in deleted] == [("a", 2)]


def test_a_delete_runs_with_properties_that_the_model_rejects() -> None:
    deleted: list[License] = []

    response = build_handler(deleted)(an_event("Delete", {"seats": "0"}, PhysicalResourceId="a"), CONTEXT)

    assert (response["Status"], deleted[0].key, deleted[0].seats) == ("SUCCESS", None, "0")


class Rule(pydantic.BaseModel):
    max_age: int = 0


@dataclass
class Window:
    start_hour: int = 0


class Table(pydantic.BaseModel):
    deletion_protection: bool = False
    key: str = pydantic.Field(default="", validation_alias=pydantic.AliasChoices("hash_key", "pk"))
    rule: Rule | None = None
    rules: list[Rule] | None = None
    by_name: dict[str, Rule] | None = None
    window: Annotated[Window, "daily"] | str = ""
    tags: dict[str, str] | None = None


def parse(kind: type, properties: dict[str, object]) -> Any:
    seen: list[Request[Any]] = []
    handler = Handler(kind)
    handler.apply(seen.append)
    LocalResource(handler).create(properties)
    return seen[0].properties


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({"deletionProtection": True}, {"deletion_protection": True}),
        ({"DeletionProtection": "true"}, {"deletion_protection": True}),
        ({"HashKey": "id"}, {"hash_key": "id"}),
        ({"pk": "id"}, {"hash_key": "id"}),
        ({"Rule": {"maxAge": 1}}, {"rule": {"max_age": 1}}),
        ({"rules": [{"maxAge": 1}]}, {"rules": [{"max_age": 1}]}),
        ({"byName": {"myRule": {"MaxAge": 1}}}, {"by_name": {"myRule": {"max_age": 1}}}),
        ({"window": {"startHour": 1}}, {"window": {"start_hour": 1}}),
        ({"Tags": {"costCenter": "a"}}, {"tags": {"costCenter": "a"}}),
    ],
)
def test_a_field_matches_other_spellings_at_any_depth(
    given: dict[str, object], expected: dict[str, object], caplog: pytest.LogCaptureFixture
) -> None:
    assert parse(Table, given) == Table.model_validate(expected) != Table()
    assert caplog.messages == []


def test_an_undeclared_property_causes_a_warning(caplog: pytest.LogCaptureFixture) -> None:
    parse(Table, {"deletionProtected": True, "rules": [{"age": 1}]})

    assert caplog.messages == [
        "The handler's type does not declare properties.deletionProtected, properties.rules[0].age."
    ]


def test_the_setting_for_extra_properties_applies_to_undeclared_ones_only(caplog: pytest.LogCaptureFixture) -> None:
    class Strict(Rule, extra="forbid"): ...

    class Open(Rule, extra="allow"): ...

    assert parse(Strict, {"maxAge": 1}).max_age == 1
    assert parse(Open, {"maxAge": 1, "other": 2}).model_dump() == {"max_age": 1, "maxAge": 1, "other": 2}
    assert caplog.messages == []
    with pytest.raises(DeploymentFailed, match=r"properties\.other"):
        parse(Strict, {"other": 2})


@pytest.mark.parametrize("extra", ["ignore", "forbid"])
def test_a_validator_still_finds_a_property_under_the_name_in_the_stack(extra: Any) -> None:
    class Converted(Rule, extra=extra):
        @pydantic.model_validator(mode="before")
        @classmethod
        def convert(cls, given: dict[str, Any]) -> dict[str, Any]:
            return {"max_age": given["maxAge"] * 60}

    assert parse(Converted, {"maxAge": 2}).max_age == 120


def test_the_alias_of_a_part_of_a_property_still_works() -> None:
    class Flat(pydantic.BaseModel):
        age: int = pydantic.Field(validation_alias=pydantic.AliasPath("rule", "maxAge"))
        name: str = pydantic.Field(validation_alias=pydantic.AliasPath("rule", "name"))

    assert vars(parse(Flat, {"Rule": {"maxAge": 1, "name": "a"}})) == {"age": 1, "name": "a"}


@pytest.mark.parametrize("extra", ["ignore", "forbid"])
def test_a_nested_dataclass_inherits_the_alias_generator(extra: Any) -> None:
    class Schedule(pydantic.BaseModel, alias_generator=to_camel, extra=extra):
        daily_window: Window

    assert parse(Schedule, {"dailyWindow": {"startHour": 3}}).daily_window == Window(3)


@pytest.mark.parametrize("kind", ["plain", "aliased"])
def test_the_literal_selects_the_option_of_a_union(kind: str) -> None:
    class Plain(pydantic.BaseModel):
        kind: Literal["plain"]
        max_size: int = 0

    class Aliased(pydantic.BaseModel):
        kind: Literal["aliased"]
        max_size: int = pydantic.Field(default=0, alias="MAX_SIZE")

    class Store(pydantic.BaseModel):
        limit: Plain | Aliased = pydantic.Field(discriminator="kind")

    assert parse(Store, {"limit": {"kind": kind, "maxSize": 5}}).limit.max_size == 5


class Early(pydantic.BaseModel):
    late: "Late"


class Late(Rule): ...


def test_a_forward_reference_is_matched_in_the_first_request() -> None:
    assert parse(Early, {"late": {"maxAge": 1}}).late.max_age == 1


def test_a_delete_gets_converted_values_although_a_new_field_is_missing() -> None:
    class Newer(Table):
        region: str

    deleted: list[Request[Newer]] = []
    handler = Handler(Newer)
    handler.delete(deleted.append)

    handler(
        an_event("Delete", {"deletionProtection": "false", "rule": {"maxAge": "1"}}, PhysicalResourceId="a"), CONTEXT
    )

    properties = deleted[0].properties
    assert (properties.deletion_protection, properties.rule, properties.region) == (False, Rule(max_age=1), None)


def test_a_dataclass_in_a_model_that_forbids_other_names_matches_other_spellings() -> None:
    class Schedule(pydantic.BaseModel, extra="forbid"):
        window: Window

    assert parse(Schedule, {"Window": {"startHour": 3}}).window == Window(3)


def test_a_dict_in_a_union_keeps_its_keys() -> None:
    class Limits(pydantic.BaseModel):
        limit: Rule | dict[str, int]

    assert parse(Limits, {"limit": {"maxAge": 3}}).limit == {"maxAge": 3}


@pytest.mark.parametrize("extra", ["ignore", "forbid"])
@pytest.mark.parametrize("key", ["keepAll", "KeepAll"])
@pytest.mark.parametrize("decorate", [dataclass, pydantic.dataclasses.dataclass])
def test_the_alias_in_a_nested_dataclass_is_matched(extra: Any, key: str, decorate: Any) -> None:
    @decorate
    class Options:
        keep_data: bool = pydantic.Field(default=False, alias="keepAll")
        days: Annotated[int, pydantic.Field(alias="maxDays")] = 0

    class Store(pydantic.BaseModel, extra=extra):
        options: Options

    assert vars(parse(Store, {"options": {key: True, "MaxDays": 3}}).options) == {"keep_data": True, "days": 3}


@pytest.mark.parametrize("extra", ["ignore", "forbid"])
def test_the_alias_in_a_nested_typed_dict_is_matched(extra: Any) -> None:
    extensions = pytest.importorskip("typing_extensions")

    class Options(extensions.TypedDict):
        days: extensions.NotRequired[Annotated[int, pydantic.Field(alias="maxDays")]]

    class Store(pydantic.BaseModel, extra=extra):
        options: Options

    assert parse(Store, {"options": {"MaxDays": 3}}).options == {"days": 3}


def test_an_outer_validator_sees_the_stacks_names_in_a_model_that_forbids_others() -> None:
    class Strict(pydantic.BaseModel, extra="forbid"):
        max_age: int

    def convert(rule: dict[str, int]) -> dict[str, int]:
        return {"max_age": rule.get("maxAge", 30)}

    class ByAnnotation(pydantic.BaseModel):
        rule: Annotated[Strict, pydantic.BeforeValidator(convert)]

    class ByField(pydantic.BaseModel):
        rule: Strict
        check = pydantic.field_validator("rule", mode="before")(convert)

    class ByModel(pydantic.BaseModel):
        rule: Strict
        check = pydantic.model_validator(mode="before")(lambda given: {"rule": convert(given["rule"])})

    for kind in (ByAnnotation, ByField, ByModel):
        assert parse(kind, {"rule": {"maxAge": 3}}).rule.max_age == 3


def test_the_discriminator_of_models_that_forbid_other_names_matches_other_spellings() -> None:
    class Hot(pydantic.BaseModel, extra="forbid"):
        storage_class: Literal["hot"]

    class Cold(pydantic.BaseModel, extra="forbid"):
        storage_class: Literal["cold"]

    class Store(pydantic.BaseModel):
        tier: Hot | Cold = pydantic.Field(discriminator="storage_class")

    assert parse(Store, {"tier": {"storageClass": "cold"}}).tier == Cold(storage_class="cold")


class Chain(pydantic.BaseModel):
    next_link: "Chain | Rule | None" = None


def test_deeply_nested_unions_are_parsed() -> None:
    """This would not end if each level doubled the work."""
    properties: dict[str, object] = {"maxAge": 1}
    for _ in range(30):
        properties = {"nextLink": properties}

    link = parse(Chain, properties)

    while isinstance(link, Chain):
        link = link.next_link
    assert link == Rule(max_age=1)


def test_a_union_prefers_the_option_with_the_stacks_own_spelling() -> None:
    class Older(pydantic.BaseModel):
        maxAge: int

    class Oldest(pydantic.BaseModel):
        days: int = pydantic.Field(alias="MaxAge")

    class Store(pydantic.BaseModel):
        rule: Rule | Older | Oldest

    assert parse(Store, {"rule": {"maxAge": 3}}).rule == Older(maxAge=3)
    assert parse(Store, {"rule": {"MaxAge": 3}}).rule == Oldest(MaxAge=3)


def test_an_option_of_a_union_that_cannot_hold_the_members_is_not_preferred() -> None:
    class Store(pydantic.BaseModel):
        rules: list[Rule] | list[str]

    assert parse(Store, {"rules": [{"maxAge": 3}]}).rules == [Rule(max_age=3)]


class Site(pydantic.BaseModel):
    name: str
    url: pydantic.HttpUrl = pydantic.HttpUrl("https://a.example/")
    expires: date | None = None
    zone: str | None = pydantic.Field(None, alias="AvailabilityZone")


@pytest.mark.parametrize("replace_on", [["name", "url", "expires", "zone"], "all"])
@pytest.mark.parametrize(
    ("name", "stated", "other", "observed"),
    [
        ("url", "https://a.example/", "https://b.example/", {"url": "https://a.example/"}),
        ("url", "https://a.example/", "https://b.example/", {"url": pydantic.HttpUrl("https://a.example/")}),
        ("expires", "2030-01-01", "2031-01-01", {"expires": date(2030, 1, 1)}),
        ("AvailabilityZone", "east", "west", {"zone": "east"}),
        ("AvailabilityZone", "east", "west", {"AvailabilityZone": "east"}),
    ],
)
def test_stating_a_value_that_read_returns_in_any_form_fails_and_another_replaces(
    replace_on: Any, name: str, stated: str, other: str, observed: dict[str, object]
) -> None:
    handler, deleted = Handler(Site, replace_on=replace_on), []
    handler.apply(lambda _: None)
    handler.read(lambda _: ReadResult(properties=observed))
    handler.delete(lambda request: deleted.append(request.physical_resource_id))
    resource = LocalResource(handler)
    resource.create(name="shop")
    original = resource.physical_resource_id

    with pytest.raises(DeploymentFailed, match="already has this"):
        resource.update(**{name: stated})
    assert deleted == []

    resource.update(**{name: other})
    assert deleted == [original]


def test_mask_finds_the_secrets_in_a_model() -> None:
    class Login(pydantic.BaseModel):
        text: pydantic.SecretStr
        data: pydantic.SecretBytes
        dsn: pydantic.PostgresDsn

    register_secret(Login(text="oak-1", data=b"oak-2", dsn="postgres://bob:oak%403@db/shop"))

    assert mask_secrets("oak-1 oak-2 oak@3") == "*** *** ***"
