"""Three tenants, of which one takes each property from another's outputs: `python app.py NAME SEATS`."""

import sys
from typing import cast

from aws_cdk import App, CfnOutput, CfnParameter, Stack, Tags
from cdk_custom_resource_kit import ProviderHandler, ResourceProvider
from custom_resource_kit.cdk import define_construct
from handler.model import TenantOutputs, TenantProperties

Tenant = define_construct("Custom::Tenant", TenantProperties, TenantOutputs, tags_property="tags", fails_if_exists=True)

app = App()
stack = Stack(app, "Tenants")
provider = ResourceProvider(stack, "Provider", handler=ProviderHandler.from_python("handler/index.py"))
seats = CfnParameter(stack, "Seats", type="Number", default=int(sys.argv[2]))

first = Tenant(stack, "First", provider=provider, name=sys.argv[1], seats=cast(int, seats.value_as_number))
second = Tenant(
    stack,
    "Second",
    provider=provider,
    name=f"{first.outputs.tenant_id}-test",
    seats=first.outputs.seats,
    is_active=first.outputs.is_active,
    hosts=first.outputs.hosts,
)
third = Tenant(stack, "Third", provider=provider, name="plain", tags={"tier": "free"})
Tags.of(third).add("team", "sales")

CfnOutput(stack, "TenantId", value=second.outputs.tenant_id)
app.synth()
