"""The handler of note.mjs, in Python."""

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from custom_resource_kit import Handler, Request, Result


@dataclass
class Note:
    folder: str
    name: str
    text: str
    fault: str


handler = Handler(Note, replace_on=["name"])


def read_owner(file: Path):
    return json.loads(file.read_text())["owner"] if file.exists() else None


@handler.apply
def apply(request: Request[Note]) -> Result:
    note = request.properties
    file = Path(note.folder, note.name)
    if file.exists() and not request.owns(read_owner(file)):
        raise ValueError(f"The note {note.name} has another owner.")
    file.write_text(json.dumps({"owner": request.owner, "text": note.text}))
    print("✓ written in", sys.prefix)
    if note.fault == "throw":
        raise ValueError("The notebook is full.")
    if note.fault == "exit":
        os._exit(7)
    if note.fault == "hang":
        child = subprocess.Popen([sys.executable, "-c", "import time; time.sleep(90)"])
        Path(note.folder).with_name("child.pid").write_text(str(child.pid))
        child.wait()
    return Result(physical_resource_id=note.name)


@handler.delete
def delete(request: Request[Note]) -> None:
    file = Path(request.properties.folder, request.physical_resource_id)
    if request.owns(read_owner(file)):
        file.unlink()
