"""Each database is a file in the folder `DATABASES`, which holds its ownership mark and its rows."""

import json
import os
from dataclasses import dataclass
from pathlib import Path

from custom_resource_kit import Handler, ReadResult, Request, Result

Path(os.environ["STARTED"]).touch()


@dataclass
class Properties:
    name: str


handler = Handler(Properties, replace_on=["name"])


@handler.create
def create(request: Request[Properties]) -> Result:
    name = request.properties.name
    if not locate(name).exists():
        locate(name).write_text(json.dumps({"mark": request.owner, "rows": ""}))
        request.checkpoint(name)
    elif not is_owned(request, name):
        raise ValueError(f"The database {name} belongs to another owner.")
    return Result(physical_resource_id=name)


@handler.update
def update(request: Request[Properties]) -> None:
    """A database has nothing that changes in place."""


@handler.read
def read(request: Request[Properties]) -> ReadResult | None:
    name = request.physical_resource_id
    return ReadResult(properties={"name": name}) if is_owned(request, name) else None


@handler.delete
def delete(request: Request[Properties]) -> None:
    if is_owned(request, request.physical_resource_id):
        locate(request.physical_resource_id).unlink()


def locate(name: str) -> Path:
    return Path(os.environ["DATABASES"], name)


def is_owned(request: Request[Properties], name: str) -> bool:
    return locate(name).exists() and request.owns(json.loads(locate(name).read_text())["mark"])
