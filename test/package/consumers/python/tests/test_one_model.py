"""One model means the same in the stack, in a unit test, and in a Delete after it has gained a required field."""

import dataclasses
import enum
import json
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from types import SimpleNamespace
from typing import Annotated, Literal
from uuid import UUID

import pytest
from aws_cdk.assertions import Template
from custom_resource_kit import Handler
from custom_resource_kit.testing import LocalResource
from defined import add
from pydantic import BaseModel, Field, HttpUrl, PostgresDsn, RootModel, create_model


class Tier(enum.Enum):
    GOLD = "gold"


FIELDS = {
    "text": (str, "007"),
    "count": (int, 3),
    "ratio": (float, 0.5),
    "is_on": (bool, False),
    "note": (str | None, "a"),
    "mode": (Literal["fast", "safe"], "safe"),
    "tier": (Tier, Tier.GOLD),
    "url": (HttpUrl, HttpUrl("https://acme.example/orders")),
    "dsn": (PostgresDsn, PostgresDsn("postgres://a:5432,b:5432/shop")),
    "day": (date, date(2027, 1, 3)),
    "moment": (datetime, datetime(2027, 1, 3, 4, 5, tzinfo=timezone.utc)),
    "timeout": (timedelta, timedelta(milliseconds=1500)),
    "uuid": (UUID, UUID(int=1)),
    "price": (Decimal, Decimal("1.50")),
    "names": (set[str], {"b", "a"}),
    "days": (frozenset[date], frozenset({date(2027, 2, 1), date(2027, 1, 3)})),
    "ports": (list[int], [443, 80]),
    "pair": (tuple[str, timedelta], ("a", timedelta(0))),
    "limits": (dict[int, Decimal], {1: Decimal("2")}),
    "hosts": (RootModel[list[HttpUrl]], RootModel[list[HttpUrl]]([HttpUrl("https://a.example/")])),
}
HINTS = {name: (hint, ...) for name, (hint, _) in FIELDS.items()}
VALUES = {name: value for name, (_, value) in FIELDS.items()}


def declare(outdated=None):
    """Returns classes that each have every field, and hold the next. `outdated` names the one with a new field."""

    def list_fields(name):
        return {**HINTS, **({"new": (str, ...)} if outdated in (name, "all") else {})}

    rule = dataclasses.make_dataclass("Rule", [(name, hint) for name, (hint, _) in list_fields("Rule").items()])
    queue = create_model("Queue", kind=(Literal["queue"], ...), rules=(dict[str, rule], ...), **list_fields("Queue"))
    topic = create_model("Topic", kind=(Literal["topic"], ...))
    targets = list[Annotated[topic | queue, Field(discriminator="kind")]]
    server = create_model("Server", targets=(targets, Field(alias="sinks")), **list_fields("Server"))
    properties = create_model("Properties", server=(server | None, None), **list_fields("Properties"))
    return SimpleNamespace(rule=rule, queue=queue, topic=topic, server=server, properties=properties)


def describe(value):
    """Makes the instances of two versions comparable."""
    if isinstance(value, BaseModel) or dataclasses.is_dataclass(value):
        return type(value).__name__, {name: describe(one) for name, one in vars(value).items() if name != "new"}
    if isinstance(value, dict):
        return {key: describe(one) for key, one in value.items()}
    return [describe(one) for one in value] if isinstance(value, list) else (type(value), value)


def stringify(value):
    """CloudFormation sends every scalar as a string."""
    if isinstance(value, dict):
        return {key: stringify(one) for key, one in value.items()}
    if isinstance(value, list):
        return [stringify(one) for one in value]
    return value if isinstance(value, str) else json.dumps(value)


def a_handler(kind, received):
    handler = Handler(kind)
    handler.apply(lambda request: received.append(request.properties))
    handler.delete(lambda request: received.append(request.properties))
    return handler


def send(handler, request_type, properties, **members):
    event = {
        "RequestType": request_type,
        "RequestId": request_type,
        "StackId": "arn:aws:cloudformation:us-east-1:123456789012:stack/Shop/0f1e2d3c",
        "LogicalResourceId": "Acme",
        "ResourceType": "Custom::Tenant",
        "ResponseURL": "https://responses.invalid/",
        "ResourceProperties": properties,
        **members,
    }
    handler(event, SimpleNamespace(get_remaining_time_in_millis=lambda: 30_000))


@pytest.mark.parametrize("outdated", ["Properties", "Server", "Queue", "Rule", "all"])
def test_each_type_arrives_equal_from_the_stack_from_a_test_and_in_a_later_delete(stack, outdated):
    old = declare()
    queue = old.queue(kind="queue", rules={"first": old.rule(**VALUES)}, **VALUES)
    given = {"server": old.server(sinks=[old.topic(kind="topic"), queue], **VALUES), **VALUES}
    add(stack, old.properties, **given)
    sent = stringify(Template.from_stack(stack).to_json()["Resources"]["Acme"]["Properties"])
    received = []

    send(a_handler(old.properties, received), "Create", sent)
    LocalResource(a_handler(old.properties, received)).create(**given)
    send(a_handler(declare(outdated).properties, received), "Delete", sent, PhysicalResourceId="acme")

    assert [describe(one) for one in received] == [describe(old.properties(**given))] * 3
