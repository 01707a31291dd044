"""Declares a resource with `define_construct`, and follows its properties to a handler."""

import re
from dataclasses import dataclass

from aws_cdk.assertions import Template
from cdk_custom_resource_kit import ResourceProvider
from custom_resource_kit import Handler
from custom_resource_kit.cdk import define_construct
from custom_resource_kit.testing import LocalResource


@dataclass
class Outputs:
    tenant_id: str
    note: str | None = None


def import_provider(stack):
    return stack.node.try_find_child("Provider") or ResourceProvider.from_resource_provider_attributes(
        stack, "Provider", service_token="arn:aws:lambda:us-east-1:123456789012:function:provider"
    )


def add(stack, kind, outputs=Outputs, tags_property=None, **given):
    construct = define_construct("Custom::Tenant", kind, outputs, tags_property=tags_property)
    return construct(stack, "Acme", provider=import_provider(stack), **given)


def read_properties(stack):
    properties = Template.from_stack(stack).to_json()["Resources"]["Acme"]["Properties"]
    return {
        name: value for name, value in properties.items() if not re.match("Service|PropertyTypes|OutputNames", name)
    }


def receive(kind, properties):
    """Returns what a handler gets for the properties of a template."""
    handler, received = Handler(kind), []
    handler.apply(lambda request: received.append(request.properties))
    LocalResource(handler).create(properties)
    return received[0]
