"""Two resources use this handler: one has its name as ID, and the other an ID that the service assigns."""

import json
import os
import uuid
from dataclasses import dataclass
from pathlib import Path

from custom_resource_kit import Handler, Request, Result


@dataclass
class Topic:
    name: str
    size: int
    has_assigned_id: bool = False


handler = Handler(Topic, replace_on=["name"])


def locate(topic_id: str) -> Path:
    return Path(os.environ["THINGS"], topic_id)


@handler.create
def create(request: Request[Topic]) -> Result:
    topic = request.properties
    topic_id = f"topic-{uuid.uuid4()}" if topic.has_assigned_id else topic.name
    if not locate(topic_id).exists():
        locate(topic_id).write_text(json.dumps({"owner": request.owner, "size": topic.size, "data": str(uuid.uuid4())}))
        request.checkpoint(topic_id)
    return Result(physical_resource_id=topic_id, pending="creating")


@handler.poll
def poll(request: Request[Topic]) -> Result:
    if request.properties.size < 0:
        raise OSError("There is no capacity.")
    return Result(outputs={"id": request.physical_resource_id})


@handler.update
def update(request: Request[Topic]) -> Result:
    file = locate(request.physical_resource_id)
    file.write_text(json.dumps(json.loads(file.read_text()) | {"size": request.properties.size}))
    return Result(outputs={"id": request.physical_resource_id})


@handler.delete
def delete(request: Request[Topic]) -> None:
    if request.owns(json.loads(locate(request.physical_resource_id).read_text())["owner"]):
        locate(request.physical_resource_id).unlink()
