"""A declaration of what happens if the thing exists removes the error `mayTakeOver`, in each way to write it."""

from dataclasses import dataclass
from pathlib import Path

import pytest
from aws_cdk.assertions import Annotations, Match
from cdk_custom_resource_kit import ProviderHandler, ResourceProvider, TypedCustomResource
from custom_resource_kit.cdk import define_construct

HANDLER = Path(__file__).parents[1] / "databases" / "index.py"


@dataclass
class Properties:
    name: str


def add_typed(stack, provider, **declared):
    properties = {"name": "orders"}
    TypedCustomResource(
        stack, "Orders", provider=provider, resource_type="Custom::Db", properties=properties, **declared
    )


def add_defined(stack, provider, **declared):
    define_construct("Custom::Db", Properties, **declared)(stack, "Orders", provider=provider, name="orders")


@pytest.mark.parametrize("add", [add_typed, add_defined])
@pytest.mark.parametrize("name", ["fails_if_exists", "never_shared", "overwrite"])
@pytest.mark.parametrize("is_declared", [True, False])
def test_the_error_offers_each_declaration_until_one_is_made(stack, add, name, is_declared):
    provider = ResourceProvider(stack, "Provider", handler=ProviderHandler.from_python(str(HANDLER)))

    add(stack, provider, **{name: is_declared})

    errors = Annotations.from_stack(stack).find_error("*", Match.any_value())
    assert [f"declare {name}" in error.entry.data for error in errors] == ([] if is_declared else [True])
