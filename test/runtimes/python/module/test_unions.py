"""Which class of a union a value gets, in a dataclass and in a model. `Snapshot` has gained the field `vault`."""

import dataclasses
import json
import types
from typing import Annotated, Any, Final, Generic, Literal, TypeVar

import pytest
from custom_resource_kit import Handler, NamedHandler, ReadResult
from custom_resource_kit.testing import DeploymentFailed, LocalResource
from support import CONTEXT, an_event

pytest.importorskip("pydantic_core", exc_type=ImportError)
import pydantic
import typing_extensions
from pydantic import (
    AfterValidator,
    AliasChoices,
    AliasPath,
    BaseModel,
    BeforeValidator,
    Field,
    Json,
    Secret,
    create_model,
)
from pydantic.alias_generators import to_camel
from test_outdated import delete, fail_to_delete
from test_pydantic import parse
from typing_extensions import Self, TypeAliasType


def a_dataclass(class_name: str, **fields: tuple[Any, ...]) -> Any:
    return dataclasses.make_dataclass(class_name, [(name, *one) for name, one in fields.items()])


def a_model(class_name: str, **fields: tuple[Any, ...]) -> Any:
    return create_model(class_name, **{name: (*one, ...)[:2] for name, one in fields.items()})


each_form = pytest.mark.parametrize(
    ("outer", "inner"),
    [(a_dataclass, a_dataclass), (a_dataclass, a_model), (a_model, a_dataclass), (a_model, a_model)],
)


def declare(inner: Any) -> tuple[Any, Any]:
    return inner("Snapshot", name=(str,), vault=(str,)), inner("Discard", force=(bool, False))


@each_form
@pytest.mark.parametrize("place", ["field", "list", "member"])
def test_a_delete_gets_the_class_that_declares_the_keys_and_a_create_fails(outer: Any, inner: Any, place: str) -> None:
    snapshot, discard = declare(inner)
    hint, given, read = {
        "field": (discard | snapshot, {"name": "last"}, lambda value: value),
        "list": (list[discard] | list[snapshot], [{"name": "last"}], lambda value: value[0]),
        "member": (
            inner("Drop", then=(discard,)) | inner("Keep", then=(snapshot,)),
            {"then": {"name": "last"}},
            lambda value: value.then,
        ),
    }[place]
    kind = outer("Volume", on_delete=(hint,))

    received = read(delete(kind, {"onDelete": given}).on_delete)

    assert (type(received), received.name, received.vault) == (snapshot, "last", None)
    with pytest.raises(DeploymentFailed, match=r"invalid: properties\.onDelete\S*\.vault"):
        parse(kind, {"onDelete": given})


@each_form
def test_the_value_of_a_removed_class_gets_no_other(outer: Any, inner: Any) -> None:
    kind = outer("Volume", on_delete=(inner("Keep") | declare(inner)[1],))

    assert "the class of properties.on_delete," in fail_to_delete(kind, {"on_delete": {"name": "last"}})
    with pytest.raises(DeploymentFailed, match=r"properties\.on_delete fits no class of its union"):
        parse(kind, {"on_delete": {"name": "last"}})


@each_form
def test_a_class_that_has_lost_a_field_keeps_its_values(outer: Any, inner: Any) -> None:
    archive = inner("Archive", target=(inner("Vault", name=(str,)),))
    kind = outer("Volume", on_delete=(inner("Overwrite", target=(str,)) | archive,))

    assert type(parse(kind, {"on_delete": {"target": {"name": "cold", "zone": "east"}}}).on_delete) is archive


@each_form
@pytest.mark.parametrize("other", [dict[str, Any], Any])
def test_a_member_that_takes_any_dict_stays_a_candidate(outer: Any, inner: Any, other: Any) -> None:
    tagged = inner("Tagged", kind=(Literal["a"],), size=(int,))
    kind = outer("Volume", value=(tagged | TypeAliasType("Other", other),))

    assert parse(kind, {"value": {"kind": "b", "size": 1}}).value == {"kind": "b", "size": 1}


@pytest.mark.parametrize("repairs", [False, True])
def test_a_validator_around_the_union_may_add_the_new_field(repairs: bool) -> None:
    snapshot, discard = declare(a_model)

    class Volume(BaseModel):
        on_delete: discard | snapshot

        @pydantic.model_validator(mode="before")
        @classmethod
        def add_vault(cls, given: dict[str, Any]) -> dict[str, Any]:
            given["on_delete"].update({"vault": "default"} if repairs else {})
            return given

    received = delete(Volume, {"on_delete": {"name": "last"}}).on_delete

    assert (type(received), received.vault) == (snapshot, "default" if repairs else None)


@pytest.mark.parametrize("outer", [a_dataclass, a_model])
@pytest.mark.parametrize("reads_name", [False, True])
def test_a_class_with_a_validator_gets_other_keys_only_if_it_reads_them(outer: Any, reads_name: bool) -> None:
    class Discard(BaseModel):
        reason: str = ""

        @pydantic.model_validator(mode="before")
        @classmethod
        def convert(cls, given: dict[str, Any]) -> dict[str, Any]:
            return {"reason": given.get("name", "")} if reads_name else given

    snapshot = declare(a_model)[0]

    received = delete(outer("Volume", on_delete=(Discard | snapshot,)), {"on_delete": {"name": "last"}}).on_delete

    assert type(received) is (Discard if reads_name else snapshot)


@each_form
@pytest.mark.parametrize("tag", [Literal["b"] | None, str])
def test_a_tag_that_names_another_class_counts_more_than_the_keys(outer: Any, inner: Any, tag: Any) -> None:
    first, second = inner("A", kind=(Literal["a"] | None,), size=(int,)), inner("B", kind=(tag,))

    assert type(parse(outer("Volume", value=(first | second,)), {"value": {"kind": "b", "size": 1}}).value) is second


def test_a_validator_may_convert_the_tag() -> None:
    hot, cold = (
        a_model(name, kind=(Annotated[Literal[name], BeforeValidator(str.lower)],), keep_days=(int, 1))
        for name in ("hot", "cold")
    )

    assert parse(a_model("Store", tier=(hot | cold,)), {"tier": {"kind": "COLD", "keepDays": 365}}).tier == cold(
        kind="cold", keep_days=365
    )


def test_the_names_are_those_of_the_class_that_pydantic_chooses() -> None:
    sized = a_model("Sized", size=(int,), keepDays=(int, 1))
    named = a_model("Named", size=(str,), keep_days=(int, 1))

    received = parse(a_model("Store", tier=(sized | named,)), {"tier": {"size": "large", "keepDays": 365}}).tier

    assert received == named(size="large", keep_days=365)


T = TypeVar("T")


class Rule(BaseModel):
    kind: Literal["rule"] = "rule"
    keep_days: int = 1


@dataclasses.dataclass
class Window:
    keep_days: int = 1


@dataclasses.dataclass
class Box(Generic[T]):
    content: T


class Page(BaseModel, Generic[T]):
    items: list[T]


class Aliased(BaseModel, alias_generator=to_camel):
    window: Window


class Flat(BaseModel):
    rule: Rule = Field(validation_alias=AliasPath("more", "first_rule"))


class Link(BaseModel):
    keep_days: int = 1
    next_link: Self | None = None


class Chosen(BaseModel):
    keep_days: int = Field(1, validation_alias=AliasChoices(AliasPath("more", "days"), "keep_days"))
    more: dict[str, int]


GIVEN = {"kind": "rule", "KeepDays": 365}
Tagged = Annotated[Rule | a_model("Other", kind=(Literal["other"],)), Field(discriminator="kind")]
Tree = TypeAliasType("Tree", "list[Tree] | Rule")


@pytest.mark.parametrize(
    ("hint", "given", "read"),
    [
        (Tagged | None, GIVEN, lambda value: value),
        (TypeAliasType("Pages", list[Page[T]], type_params=(T,))[Rule], [{"items": [GIVEN]}], lambda v: v[0].items[0]),
        (Box[Rule], {"content": GIVEN}, lambda value: value.content),
        (TypeVar("Bound", bound=Rule), GIVEN, lambda value: value),
        (Tree, [[GIVEN]], lambda value: value[0][0]),
        (Json[Rule] | None, json.dumps(GIVEN), lambda value: value),
        (Secret[Rule], GIVEN, lambda value: value.get_secret_value()),
        (Link, {"nextLink": {"keepDays": 365}}, lambda value: value.next_link),
        (Chosen, {"more": {}, "keepDays": 365}, lambda value: value),
        (Annotated[Rule, Json], json.dumps(GIVEN), lambda value: value),
        (a_dataclass("Fixed", rule=(Final[Rule],)), {"rule": GIVEN}, lambda value: value.rule),
        (Aliased, {"window": {"keep_days": 365}}, lambda value: value.window),
        (Flat, {"More": {"first_rule": GIVEN}}, lambda value: value.rule),
    ],
)
def test_another_spelling_never_gets_the_default(hint: Any, given: object, read: Any) -> None:
    assert read(parse(a_model("Properties", value=(hint,)), {"value": given}).value).keep_days == 365


@pydantic.dataclasses.dataclass
class Topic:
    topic_name: str = Field("default", alias="topicName")


@pytest.mark.parametrize(
    ("kind", "given", "issue"),
    [
        (
            a_model("Topic", topic_name=(str, Field("default", validation_alias=AliasPath("more", "topic_name")))),
            {"more": {"topicName": "orders"}},
            "properties.more.topicName must be spelled more.topic_name",
        ),
        (Topic, {"topicName": "orders"}, "properties.topic_name has an alias, which works only in a model"),
    ],
)
def test_a_name_that_would_get_its_default_is_rejected_and_its_deployed_thing_is_deleted(
    kind: Any, given: dict[str, object], issue: str
) -> None:
    with pytest.raises(DeploymentFailed, match=issue):
        parse(kind, given)

    assert delete(kind, given).topic_name == "default"


def test_the_rollback_of_an_update_that_is_as_invalid_as_the_deployed_properties_succeeds() -> None:
    handlers, applied = [Handler(), Handler(a_model("Volume", on_delete=(declare(a_model)[0],), size=(int,)))], []
    for handler in handlers:
        handler.apply(applied.append)
    resource = LocalResource(lambda event, context: handlers[0](event, context))
    resource.create(on_delete={"name": "last"}, size=1)

    handlers.pop(0)
    with pytest.raises(DeploymentFailed, match="vault"):
        resource.update(size=2)
    resource.update(on_delete={"name": "last", "vault": "cold"})

    assert len(applied) == 2


def test_a_dataclass_gets_the_type_argument_of_its_base() -> None:
    @dataclasses.dataclass
    class Windows(Box[list[Window]]): ...

    class Later(Windows): ...

    assert parse(Later, {"content": [{"keepDays": 365}]}) == Later([Window(365)])


def test_the_validator_of_a_member_may_need_another_field() -> None:
    snapshot, discard = declare(a_model)
    checked = Annotated[snapshot, AfterValidator(lambda value, info: value if info.data.get("region") else int(""))]
    kind = a_model("Volume", region=(str,), on_delete=(checked | discard,))

    assert type(parse(kind, {"region": "east", "on_delete": {"name": "a", "vault": "b"}}).on_delete) is snapshot


def test_the_error_of_a_pydantic_dataclass_does_not_quote_the_value() -> None:
    kind = pydantic.dataclasses.dataclass(a_dataclass("Login", password=(Annotated[str, Field(min_length=9)],)))

    with pytest.raises(DeploymentFailed, match=r"properties\.password") as failure:
        parse(kind, {"password": "hunter2"})

    assert "hunter2" not in str(failure.value)


def test_an_outdated_pydantic_dataclass_has_the_defaults_of_its_fields() -> None:
    kind = pydantic.dataclasses.dataclass(a_dataclass("Volume", new=(str,), force=(bool, Field(default=False))))

    assert delete(kind, {}).force is False


@pytest.mark.parametrize("outer", [a_dataclass, a_model])
def test_a_default_is_not_taken_for_a_field_of_pydantic(outer: Any) -> None:
    members = [("is_required", bool), ("discriminator", str), ("validation_alias", str)]
    policy = dataclasses.make_dataclass("Policy", members, frozen=True)
    site = a_dataclass("Site", policy=(policy, policy(True, "a", "a")))
    given = {"isRequired": False, "discriminator": "b", "validationAlias": "b"}

    assert parse(outer("Properties", site=(site,)), {"site": {"policy": given}}).site == site(policy(False, "b", "b"))


@pytest.mark.filterwarnings("ignore:Pydantic V1 style")
def test_an_outdated_nested_model_runs_its_deprecated_and_its_after_validators() -> None:
    class Site(BaseModel):
        host: str
        new: str
        lower = pydantic.validator("host")(lambda host: host.lower())

        @pydantic.model_validator(mode="after")
        def add_domain(self) -> "Site":
            self.host += ".example"
            return self

    assert delete(a_model("Properties", site=(Site,)), {"site": {"host": "DB"}}).site.host == "db.example"


def test_a_type_variable_may_default_to_another() -> None:
    second = typing_extensions.TypeVar("second", default=T)
    pair = dataclasses.make_dataclass("Pair", [("first", T), ("second", second)], bases=())
    pair = dataclasses.dataclass(types.new_class("Pair", (pair, Generic[T, second])))

    received = parse(
        a_dataclass("Properties", pair=(pair[Window],)), {"pair": {"first": {}, "second": {"keepDays": 2}}}
    )

    assert received.pair.second == Window(2)


def test_an_outdated_dataclass_keeps_its_private_fields_and_annotated_defaults() -> None:
    site = a_dataclass("Site", new=(str,), days=(Annotated[int, Field(default=7)],), _cache=(int, 0))

    assert vars(delete(a_model("Properties", site=(site,)), {"site": {}}).site) == {"new": None, "days": 7, "_cache": 0}


def test_outside_a_model_an_optional_class_keeps_a_value_whose_constant_has_changed() -> None:
    engine = a_dataclass("Engine", version=(Literal["17"],))

    assert delete(a_dataclass("Properties", engine=(engine | None,)), {"engine": {"version": "13"}}).engine == engine(
        "13"
    )


def test_a_thing_that_was_created_with_the_default_is_not_replaced_when_it_gets_its_value() -> None:
    def define(kind: Any) -> None:
        handlers.append(Handler(kind, replace_on=["rule"]))
        handlers[-1].apply(lambda request: applied.append(request.properties.rule.keep_days))
        handlers[-1].read(lambda _: ReadResult(properties={"rule": Rule()}))
        handlers[-1].delete(deleted.append)

    handlers, applied, deleted = [], [], []
    resource = LocalResource(lambda event, context: handlers[-1](event, context))
    # As in 0.11.0, which dropped the property.
    define(a_model("Properties", rule=(Annotated[Rule, BeforeValidator(lambda _: {})],), note=(str,)))
    resource.create(rule=GIVEN, note="a")
    original = resource.physical_resource_id

    define(a_model("Properties", rule=(Tagged | None,), note=(str,)))
    resource.update(note="b")

    assert (applied, deleted, resource.physical_resource_id) == ([1, 365], [], original)


@pytest.mark.parametrize("remedy", ["restore the class", "make the field optional"])
def test_after_each_advised_edit_the_delete_succeeds(remedy: str) -> None:
    def define(*classes: Any) -> Any:
        return a_model("Volume", on_delete=(TypeAliasType("Action", classes[0] | classes[1]),))

    snapshot, given = declare(a_model)[0], {"on_delete": {"name": "last"}}
    copy = a_model("Copy", name=(str,), region=(str,))
    fixed = a_model("Snapshot", name=(str,), **({} if remedy == "restore the class" else {"vault": (str | None, None)}))

    assert "Restore the class that the stack passed" in fail_to_delete(define(snapshot, copy), given)
    assert type(delete(define(fixed, copy), given).on_delete) is fixed


def test_a_named_handler_neither_finds_nor_deletes_with_a_plain_dict() -> None:
    handler, calls = NamedHandler(a_model("Volume", name=(str,), rule=(Rule,)), replace_on=["name"]), []
    handler.find(calls.append)
    handler.apply(lambda request, found: calls.append(request))
    handler.delete(lambda request, found: calls.append(request))

    response = handler(an_event("Delete", {"name": "a", "rule": {"kind": "old"}}, PhysicalResourceId="a"), CONTEXT)

    assert (response["Status"], calls) == ("FAILED", [])


def test_the_delete_of_a_failed_create_needs_no_class() -> None:
    handler = Handler(a_model("Volume", rule=(Rule,)))
    for register in (handler.apply, handler.delete, handler.delete_unknown):
        register(lambda _: pytest.fail("No function may be called."))

    for placeholder in ("nothing-made", "unknown"):
        physical_id = f"cdk-custom-resource-kit::{placeholder}"
        event = an_event("Delete", {"rule": {"kind": "old"}}, PhysicalResourceId=physical_id)
        assert handler(event, CONTEXT)["Status"] == "SUCCESS"
