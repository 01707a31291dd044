import json
import os
import uuid
from dataclasses import dataclass
from pathlib import Path

from custom_resource_kit import Found, NamedHandler


@dataclass
class Host:
    zone: str
    name: str
    size: int


@dataclass(frozen=True)
class FoundHost(Found):
    data: str


handler = NamedHandler(Host, replace_on=["zone", "name"])
unmarked = NamedHandler(Host, replace_on=["zone", "name"], has_mark=False)


def locate(request):
    return Path(os.environ["THINGS"], f"{request.properties.name}.{request.properties.zone}")


@handler.find
def find(request):
    if not locate(request).exists():
        return None
    thing = json.loads(locate(request).read_text())
    return FoundHost(mark=thing["mark"], data=thing["data"])


@handler.apply
def apply(request, found):
    data = str(uuid.uuid4()) if found is None else found.data
    locate(request).write_text(json.dumps({"mark": request.owner, "size": request.properties.size, "data": data}))


@unmarked.find
def find_unmarked(request):
    return json.loads(locate(request).read_text()) if locate(request).exists() else None


@unmarked.apply
def apply_unmarked(request, found):
    data = str(uuid.uuid4()) if found is None else found["data"]
    locate(request).write_text(json.dumps({"size": request.properties.size, "data": data}))


@handler.delete
@unmarked.delete
def delete(request, found):
    locate(request).unlink()
