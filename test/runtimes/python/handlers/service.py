"""The services of the Python handlers in docs/write. Each thing is a JSON file in the folder that FOLDER names."""

import json
import os
import uuid
from pathlib import Path
from typing import Any

# Like a real service, it returns fields that no handler needs, and that cannot be outputs.
EXTRAS = {"expires_at": None, "links": [{"rel": "docs"}]}


def locate(thing_id: str) -> Path:
    return Path(os.environ["FOLDER"], thing_id)


def find(thing_id: str) -> Any:
    return json.loads(locate(thing_id).read_text()) if locate(thing_id).exists() else None


def create(thing_id: str, **members: object) -> None:
    with locate(thing_id).open("x") as file:
        json.dump(members | EXTRAS, file)


def configure(thing_id: str, **members: object) -> None:
    thing = json.loads(locate(thing_id).read_text())
    locate(thing_id).write_text(json.dumps(thing | members | {"status": "building"}))


def get_status(thing_id: str) -> str:
    """A thing is ready when it is asked for the second time."""
    thing = json.loads(locate(thing_id).read_text())
    locate(thing_id).write_text(json.dumps(thing | {"status": "ready"}))
    return str(thing["status"])


def delete(thing_id: str) -> None:
    locate(thing_id).unlink()


def create_client(realm: str, description: str) -> str:
    client_id = f"c-{uuid.uuid4().hex[:12]}"
    create(client_id, realm=realm, description=description)
    return client_id


def list_clients(realm: str) -> list[Any]:
    clients = [{"id": name, **find(name)} for name in os.listdir(os.environ["FOLDER"])]
    return [one for one in clients if one["realm"] == realm]
