"""mypy must reject each line that has a `type: ignore`, and accept the rest. This file never runs."""

from typing import TypedDict, cast

from aws_cdk import CfnParameter, Duration, RemovalPolicy, Stack
from cdk_custom_resource_kit import ResourceProvider
from custom_resource_kit.cdk import Resource, define_construct
from handler.model import TenantOutputs, TenantProperties
from pydantic import BaseModel


class TopicProperties(BaseModel):
    name: str
    days: int = 7


class QueueProperties(TypedDict):
    name: str


Tenant = define_construct("Custom::Tenant", TenantProperties, TenantOutputs)
Topic = define_construct("Custom::Topic", TopicProperties)
Queue = define_construct("Custom::Queue", QueueProperties)


def use_a_dataclass(stack: Stack, provider: ResourceProvider) -> None:
    Tenant(stack, "A", provider=provider, name="a", seats=2)
    Tenant(stack, "A", provider, name="a", removal_policy=RemovalPolicy.RETAIN, service_timeout=Duration.minutes(9))
    Tenant(stack, "A", provider=provider, name="a", saets=2)  # type: ignore[call-arg]
    Tenant(stack, "A", provider=provider)  # type: ignore[call-arg]
    Tenant(stack, "A", provider=provider, name="a", seats="two")  # type: ignore[arg-type]
    Tenant(stack, "A", name="a")  # type: ignore[call-arg]
    Tenant(stack, "A", provider=provider, name="a", service_timeout=9)  # type: ignore[arg-type]


def use_a_model(stack: Stack, provider: ResourceProvider) -> None:
    Topic(stack, "A", provider=provider, name="a", days=2)
    Topic(stack, "A", provider=provider, name="a", dyas=2)  # type: ignore[call-arg]
    Topic(stack, "A", provider=provider)  # type: ignore[call-arg]
    Topic(stack, "A", provider=provider, name=5)  # type: ignore[arg-type]


def use_a_typed_dict(stack: Stack, provider: ResourceProvider) -> None:
    Queue(stack, "A", provider=provider, name="a")
    Queue(stack, "A", provider=provider, name=5)  # type: ignore[arg-type]


def read_outputs(stack: Stack, provider: ResourceProvider) -> Resource[..., TenantOutputs]:
    tenant = Tenant(stack, "A", provider=provider, name="a")
    Tenant(stack, "B", provider=provider, name=tenant.outputs.tenant_id, seats=tenant.outputs.seats)
    Tenant(stack, "B", provider=provider, name=tenant.outputs.tennant_id)  # type: ignore[attr-defined]
    Tenant(stack, "B", provider=provider, name=tenant.outputs.seats)  # type: ignore[arg-type]
    return tenant


def meet_the_limits(stack: Stack, provider: ResourceProvider, parameter: CfnParameter) -> None:
    Tenant(stack, "A", provider=provider, name="a", seats=parameter.value_as_number)  # type: ignore[arg-type]
    Tenant(stack, "A", provider=provider, name="a", seats=cast(int, parameter.value_as_number))
    Tenant(stack, "A", provider=provider, name="a", is_active=parameter.value)  # type: ignore[arg-type]
    Tenant(stack, "A", provider=provider, name="a", is_active=cast(bool, parameter.value))


class FreeTenant(Tenant):  # type: ignore[valid-type, misc]
    pass
