"""Each tenant is a file in the folder `THINGS`, which holds its properties."""

import json
import os
from dataclasses import asdict
from pathlib import Path

from custom_resource_kit import Handler, Request, Result
from model import TenantOutputs, TenantProperties

handler = Handler(TenantProperties, replace_on=["name"])


@handler.apply
def apply(request: Request[TenantProperties]) -> Result:
    tenant = request.properties
    Path(os.environ["THINGS"], tenant.name).write_text(json.dumps(asdict(tenant)))
    outputs = TenantOutputs(f"id-{tenant.name}", tenant.seats, is_active=True, hosts=[f"{tenant.name}.example", "www"])
    return Result(physical_resource_id=tenant.name, outputs=outputs)


@handler.delete
def delete(request: Request[TenantProperties]) -> None:
    Path(os.environ["THINGS"], request.physical_resource_id).unlink(missing_ok=True)
