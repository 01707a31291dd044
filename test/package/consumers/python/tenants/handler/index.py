"""Each tenant is a file in the folder `THINGS`, which holds its properties."""

import json
import os
from dataclasses import asdict
from pathlib import Path

from custom_resource_kit import Handler, ReadResult, Request, Result
from model import TenantOutputs, TenantProperties

handler = Handler(TenantProperties, replace_on=["name"])


@handler.create
def create(request: Request[TenantProperties]) -> Result:
    locate(request.properties.name).touch(exist_ok=False)
    request.checkpoint(request.properties.name)
    return update(request)


@handler.update
def update(request: Request[TenantProperties]) -> Result:
    tenant = request.properties
    locate(tenant.name).write_text(json.dumps(asdict(tenant)))
    outputs = TenantOutputs(f"id-{tenant.name}", tenant.seats, is_active=True, hosts=[f"{tenant.name}.example", "www"])
    return Result(physical_resource_id=tenant.name, outputs=outputs)


@handler.read
def read(request: Request[TenantProperties]) -> ReadResult | None:
    name = request.physical_resource_id
    return ReadResult(properties={"name": name}) if locate(name).exists() else None


@handler.delete
def delete(request: Request[TenantProperties]) -> None:
    locate(request.physical_resource_id).unlink(missing_ok=True)


def locate(name: str) -> Path:
    return Path(os.environ["THINGS"], name)
