"""Uses `define_construct` with each kind of class, value and output, as it was written for 0.9.0."""

import enum
from dataclasses import dataclass, field
from typing import Literal, TypedDict

from aws_cdk import App, CfnParameter, Duration, RemovalPolicy, Stack, Tags
from cdk_custom_resource_kit import DeployTask, Job, ProviderHandler, ResourceProvider
from custom_resource_kit.cdk import Resource, define_construct
from pydantic import BaseModel, Field, HttpUrl, RootModel


class Plan(enum.Enum):
    FREE = "free"
    PAID = "paid"


@dataclass
class Rule:
    port: int
    protocol: str = "tcp"
    comment: str | None = None


@dataclass
class TenantProperties:
    name: str
    seats: int = 5
    share: float = 0.5
    is_active: bool = True
    plan: Plan = Plan.FREE
    quota: int | None = None
    hosts: list[str] = field(default_factory=list)
    rules: list[Rule] = field(default_factory=list)
    limits: dict[Plan, int] = field(default_factory=dict)
    tags: dict[str, str] = field(default_factory=dict)


@dataclass
class TenantOutputs:
    tenant_id: str
    seats: int
    share: float
    is_active: bool
    hosts: list[str]
    note: str | None = None


class Retry(BaseModel):
    max_attempts: int = Field(alias="maxAttempts")
    backoff: float = 1.5


class HookProperties(BaseModel):
    target_url: HttpUrl = Field(alias="targetUrl")
    retry: Retry
    events: RootModel[list[str]]
    method: str = "POST"


class HookOutputs(TypedDict):
    state: Literal["on", "off"]


class NoteProperties(TypedDict):
    lines: list[str]


Tenant = define_construct("Custom::Tenant", TenantProperties, TenantOutputs, tags_property="tags")
Hook = define_construct(resource_type="Custom::Hook", properties=HookProperties, outputs=HookOutputs)


class Note(define_construct("Custom::Note", NoteProperties)):
    pass


app = App()
stack = Stack(app, "Released")
provider = ResourceProvider(stack, "Provider", handler=ProviderHandler.from_python("handler/index.py"))

first: Resource[..., TenantOutputs] = Tenant(
    stack,
    "Literals",
    provider=provider,
    removal_policy=RemovalPolicy.RETAIN,
    service_timeout=Duration.minutes(20),
    name="007",
    seats=5,
    share=1.0,
    is_active=False,
    plan=Plan.PAID,
    quota=None,
    hosts=("www", "mail"),
    rules=[Rule(443), {"port": 53}],
    limits={Plan.FREE: 1},
    tags={"tier": "gold"},
)
Tags.of(first).add("team", "sales")

Tenant(stack, "Defaults", provider, name="plain")
Tenant(
    stack,
    "Tokens",
    provider=provider,
    name=f"{first.outputs.tenant_id}-test",
    seats=first.outputs.seats,
    share=first.outputs.share,
    is_active=first.outputs.is_active,
    hosts=first.outputs.hosts,
    rules=[Rule(CfnParameter(stack, "Port", type="Number").value_as_number)],
)

hook = Hook(
    stack,
    "Hook",
    provider=provider,
    # pydantic would write this URL in another way.
    targetUrl="https://EXAMPLE.com",
    retry=Retry(maxAttempts=3),
    events=RootModel[list[str]](["push"]),
)
Note(stack, "Note", provider=provider, lines=[hook.outputs["state"], first.get_att_string("note")])

DeployTask(stack, "Migrate", job=Job.from_handler(ProviderHandler.from_python("handler/index.py", handler_name="job")))

app.synth()
