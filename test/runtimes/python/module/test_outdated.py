"""What a Delete gets after the handler's classes have gained a required field, which is always named `new`."""

import dataclasses
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Annotated, Any, Literal

import pytest
from custom_resource_kit import Handler, ReadResult
from custom_resource_kit.testing import LocalResource
from support import CONTEXT, an_event

pytest.importorskip("pydantic_core", exc_type=ImportError)
import pydantic
from pydantic import AliasChoices, AliasPath, BaseModel, Discriminator, Field, HttpUrl, RootModel, Tag, create_model
from pydantic.alias_generators import to_camel
from typing_extensions import NotRequired, TypeAliasType, TypedDict

DAY = date(2027, 1, 3)


def delete(kind: type, properties: dict[str, object]) -> Any:
    handler, deleted = Handler(kind), []
    handler.delete(lambda request: deleted.append(request.properties))
    response = handler(an_event("Delete", properties, PhysicalResourceId="a"), CONTEXT)
    assert response["Status"] == "SUCCESS", response
    return deleted[0]


def fail_to_delete(kind: type, properties: dict[str, object]) -> str:
    handler, deleted = Handler(kind), []
    handler.delete(deleted.append)
    response = handler(an_event("Delete", properties, PhysicalResourceId="a"), CONTEXT)
    assert (response["Status"], deleted) == ("FAILED", [])
    return response["Reason"]


def delete_value(hint: object, value: object, field: object = ...) -> Any:
    return delete(create_model("Properties", value=(hint, field)), {"value": value}).value


class Server(BaseModel, frozen=True):
    first_day: date
    port: int = 5432
    new: str


GIVEN = {"firstDay": "2027-01-03"}
SERVER = Server.model_construct(first_day=DAY, new=None)


class Cluster(BaseModel):
    servers: list[Server]
    new: str


@pytest.mark.parametrize(
    ("hint", "given", "expected"),
    [
        (Server, GIVEN, SERVER),
        (Server | None, GIVEN, SERVER),
        (Server | str | list[Server], GIVEN, SERVER),
        (Server | str | list[Server], [GIVEN], [SERVER]),
        (list[Server], [GIVEN, {**GIVEN, "new": "a"}], [SERVER, Server(first_day=DAY, new="a")]),
        (Annotated[Sequence[Server], Field(min_length=2)], [GIVEN], [SERVER]),
        (tuple[Server, ...], [GIVEN, GIVEN], (SERVER, SERVER)),
        (tuple[date, Server], ["2027-01-03", GIVEN], (DAY, SERVER)),
        (set[Server], [GIVEN], {SERVER}),
        (frozenset[Server], [GIVEN], frozenset({SERVER})),
        (dict[int, list[Server | None]], {"1": [GIVEN]}, {1: [SERVER]}),
        (Mapping[date, Server], {"2027-01-03": GIVEN}, {DAY: SERVER}),
        (TypeAliasType("Servers", list[Server]), [GIVEN], [SERVER]),
        (RootModel[list[Server]] | None, [GIVEN], RootModel[list[Server]].model_construct([SERVER])),
        (RootModel[Server], GIVEN, RootModel[Server].model_construct(SERVER)),
        (Cluster, {"servers": [GIVEN]}, Cluster.model_construct(servers=[SERVER], new=None)),
    ],
)
def test_a_nested_model_is_an_instance_with_converted_fields(hint: object, given: object, expected: object) -> None:
    received = delete_value(hint, given)

    assert (type(received), received) == (type(expected), expected)


def test_a_model_in_a_dataclass_is_an_instance() -> None:
    servers = RootModel[dict[str, Server]]
    kind = dataclasses.make_dataclass("Properties", [("cluster", Cluster), ("by_name", servers)])

    received = delete(kind, {"cluster": {"servers": [GIVEN]}, "byName": {"a": GIVEN}})

    assert (received.cluster.servers, received.by_name.root) == ([SERVER], {"a": SERVER})


@pytest.mark.parametrize("decorate", [dataclasses.dataclass, pydantic.dataclasses.dataclass])
def test_a_dataclass_in_a_model_is_an_instance_with_its_aliases_and_defaults(decorate: Any) -> None:
    @decorate(frozen=True)
    class Site:
        server: Server
        new: str
        day: date = Field(alias="until")
        names: list[str] = dataclasses.field(default_factory=list)

        def __post_init__(self) -> None:
            self.names.append("seen")

    received = delete_value(Site, {"server": GIVEN, "until": "2027-01-03"})

    assert (type(received), vars(received)) == (Site, {"server": SERVER, "new": None, "day": DAY, "names": ["seen"]})


def test_a_typed_dict_in_a_model_has_converted_members() -> None:
    class Site(TypedDict):
        server: NotRequired[Server]
        note: NotRequired[str]
        new: str

    assert delete_value(Site, {"server": GIVEN}) == {"server": SERVER, "new": None}


@pytest.mark.parametrize("extra", ["ignore", "forbid", "allow"])
def test_each_kind_of_alias_leads_to_its_field(extra: Any) -> None:
    class Site(BaseModel, alias_generator=to_camel, extra=extra):
        main_server: Server
        spare: Server = Field(validation_alias=AliasChoices("other", "second"))
        third: Server = Field(validation_alias=AliasPath("more", 0))
        new: str

    received = delete_value(Site, {"MainServer": GIVEN, "second": GIVEN, "more": [{"first_day": "2027-01-03"}]})

    assert vars(received) == {"main_server": SERVER, "spare": SERVER, "third": SERVER, "new": None}


@pytest.mark.parametrize("hook", ["model_validator", "model_post_init", "__post_init__"])
def test_a_valid_field_passes_its_validator_although_a_hook_needs_the_new_field(hook: str) -> None:
    def check(self: Any, *_: object) -> Any:
        return self.new.lower() and self

    members = {
        "__annotations__": {"host": str, "new": str},
        "lower": pydantic.field_validator("host")(lambda host: host.lower()),
        hook: pydantic.model_validator(mode="after")(check) if hook == "model_validator" else check,
    }
    is_dataclass = hook == "__post_init__"
    kind = (
        pydantic.dataclasses.dataclass(type("Site", (), members))
        if is_dataclass
        else type("Site", (BaseModel,), members)
    )

    received = delete_value(kind, {"host": "DB"})

    assert (type(received), received.host, received.new) == (kind, "db", None)


def test_a_nested_model_post_init_gets_converted_values_and_private_attributes() -> None:
    class Site(BaseModel):
        tls: bool
        new: str
        _scheme: str = "unset"
        _port: int = 80

        def model_post_init(self, _: object) -> None:
            self._scheme = "https" if self.tls else "http"
            self.new.lower()

    received = delete_value(Site, {"tls": "false"})

    assert (received._scheme, received._port) == ("http", 80)


@pytest.mark.parametrize("is_nested", [False, True])
def test_a_validator_sees_earlier_fields_converted_and_computes_its_default(is_nested: bool) -> None:
    class Site(BaseModel, validate_default=True):
        server: Server
        name: str
        bucket: str | None = None
        day: date = Field(default="2027-01-03", validate_default=False)

        @pydantic.field_validator("name", "bucket")
        @classmethod
        def add_port(cls, value: str | None, info: Any) -> str:
            return f"{value or 'data'}-{info.data['server'].port}"

    given: dict[str, object] = {"server": GIVEN, "name": "shop"}
    received = delete_value(Site, given) if is_nested else delete(Site, given)

    assert (received.name, received.bucket, received.day) == ("shop-5432", "data-5432", "2027-01-03")


def test_a_default_is_not_computed_from_a_missing_field() -> None:
    class Site(BaseModel):
        new: str
        keeps_data: bool = Field(default=True, validate_default=True)

        @pydantic.field_validator("keeps_data")
        @classmethod
        def keep_in_production(cls, _: bool, info: Any) -> bool:
            return bool(info.data["new"] == "prod")

    assert delete(Site, {}).keeps_data is True


def test_a_model_validator_edits_a_nested_value_only_once() -> None:
    class Item(BaseModel):
        name: str

    class Site(BaseModel):
        item: Item
        stage: str
        size: int
        new: str

        @pydantic.model_validator(mode="after")
        def add_stage(self) -> "Site":
            self.item.name = f"{self.stage}-{self.item.name}"
            return self

    assert delete(Site, {"item": {"name": "orders"}, "stage": "prod", "size": "1"}).item.name == "prod-orders"


def test_a_tag_may_have_several_values_in_each_class() -> None:
    mysql = create_model("MySql", engine=(Literal["mysql", "mariadb"], ...))
    postgres = create_model("Postgres", engine=(Literal["postgres", "aurora"], ...), new=(str, ...))

    assert type(delete_value(mysql | postgres, {"engine": "aurora"})) is postgres


def test_a_choice_that_was_removed_is_no_tag() -> None:
    database = dataclasses.make_dataclass("Database", [("host", str), ("version", Literal["15", "16"])])
    reference = dataclasses.make_dataclass("Reference", [("arn", str)])
    kind = dataclasses.make_dataclass("Properties", [("value", database | reference)])

    assert delete(kind, {"value": {"host": "db", "version": "14"}}).value == database("db", "14")


class Queue(BaseModel):
    kind: Literal["queue"]
    name: str
    new: str
    newer: str


class Topic(BaseModel):
    kind: Literal["topic", "fanout"]
    name: str


class Untagged(BaseModel):
    name: str
    new: str


def read_kind(value: dict[str, str]) -> str:
    return value["kind"]


TAGGED = Annotated[Topic, Tag("topic")] | Annotated[Queue, Tag("queue")]
UNIONS = [
    Topic | Queue,
    Topic | Queue | Untagged | None,
    Annotated[Topic | Queue, Field(discriminator="kind")],
    Annotated[Topic | Queue, Discriminator("kind")] | None,
    Annotated[TAGGED, Discriminator(read_kind)],
    Annotated[TAGGED, Field(discriminator=Discriminator(read_kind))],
    TypeAliasType("Target", Annotated[TAGGED, Discriminator(read_kind)]),
]


@pytest.mark.parametrize("union", UNIONS)
def test_a_union_gets_the_member_that_its_tag_names_and_no_other(union: Any) -> None:
    removed, untagged = {"kind": "stream", "name": "c"}, {"name": "d"}

    received = delete_value(list[union], [{"kind": "queue", "name": "a"}, {"kind": "topic", "name": "b"}])
    reason = fail_to_delete(create_model("Properties", value=(list[union], ...)), {"value": [removed, untagged]})

    queue = Queue.model_construct(kind="queue", name="a", new=None, newer=None)
    assert received == [queue, Topic(kind="topic", name="b")]
    assert "the class of properties.value[0], properties.value[1], so" in reason


@pytest.mark.parametrize("decorate", [lambda kind: kind, dataclasses.dataclass])
def test_outside_a_model_the_tag_also_wins_over_the_member_with_fewer_issues(decorate: Any) -> None:
    bases = () if decorate is dataclasses.dataclass else (BaseModel,)
    queue, topic = (decorate(type("Target", bases, {"__annotations__": one.__annotations__})) for one in (Queue, Topic))
    kind = dataclasses.make_dataclass("Properties", [("targets", list[topic | queue])])

    received = delete(kind, {"targets": [{"kind": one, "name": "a"} for one in ("queue", "fanout")]})

    assert [type(one) for one in received.targets] == [queue, topic]
    assert "properties.targets[0]" in fail_to_delete(kind, {"targets": [{"kind": "stream", "name": "a"}]})


def test_the_discriminator_of_a_field_wins_over_a_member_that_would_be_valid() -> None:
    class Named(BaseModel):
        name: str

    union = Annotated[Named, Tag("named")] | Annotated[Untagged, Tag("new")]

    received = delete_value(union, {"name": "a"}, Field(discriminator=Discriminator(lambda _: "new")))

    assert type(received) is Untagged


def test_nested_tags_are_followed_through_aliases_and_root_models() -> None:
    class Fifo(BaseModel):
        kind: Literal["queue"] = Field(alias="type")
        order: Literal["fifo"]
        new: str

    class Standard(Fifo):
        order: Literal["standard"]

    class Stream(Fifo):
        kind: Literal["stream"] = Field(alias="type")

    queues = RootModel[Annotated[Fifo | Standard, Field(discriminator="order")]]

    received = delete_value(Stream | queues, {"type": "queue", "order": "standard"}, Field(discriminator="kind"))

    assert type(received.root) is Standard


@pytest.mark.parametrize(
    ("hint", "given"),
    [
        (Untagged | Queue, {"name": "a"}),
        (Untagged | Cluster, {"other": "a"}),
        (Untagged | HttpUrl, [{"name": "a"}]),
        (list[Untagged], {"name": "a"}),
        (Queue, {"kind": "topic", "name": "a"}),
        (Queue | None, {"kind": "topic", "name": "a"}),
        (list[Queue] | list[Untagged], [{"name": "a"}]),
        (tuple[Untagged, Untagged], [{"name": "a"}]),
        (set[Queue], [{"kind": "topic"}]),
    ],
)
def test_a_delete_fails_if_the_class_of_a_value_would_be_a_guess(hint: object, given: object) -> None:
    reason = fail_to_delete(create_model("Properties", value=(hint, ...)), {"value": given})

    assert reason.startswith("Cannot determine the class of properties.value")


@pytest.mark.parametrize(("hint", "given"), [(Server, "db.example"), (str, {"host": "db"}), (int, ["1"])])
def test_any_other_invalid_value_stays_as_it_is(hint: object, given: object) -> None:
    assert delete_value(hint, given) == given


def test_a_choice_that_is_no_longer_allowed_does_not_hide_the_class() -> None:
    class Table(Queue):
        kind: Literal["table"]
        size: Literal["small"]

    assert type(delete_value(Topic | Table, {"kind": "table", "size": "large"})) is Table
    assert type(delete_value(Topic, {"kind": "broadcast"})) is Topic


def test_an_update_that_only_states_the_new_field_keeps_the_thing_that_read_finds() -> None:
    older = create_model("Server", first_day=(str, ...), port=(int, 5432))
    newer = create_model("Server", __base__=older, new=(str, ...))
    handlers, deleted = [], []
    for server in (older, newer):
        handler = Handler(create_model("Properties", server=(server, ...)), replace_on=["server"])
        handler.apply(lambda _: None)
        handler.read(lambda _: ReadResult(properties={"server": newer(first_day="a", new="b")}))
        handler.delete(deleted.append)
        handlers.append(handler)
    resource = LocalResource(lambda event, context: handlers[0](event, context))
    resource.create(server={"first_day": "a"})

    handlers.pop(0)
    resource.update(server={"first_day": "a", "new": "b"})

    assert deleted == []
