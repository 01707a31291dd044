import os
from pathlib import Path

from custom_resource_kit import Handler, Result

handler = Handler()


@handler.apply
def apply(request):
    Path(os.environ["THINGS"], request.properties["name"]).touch()
    return Result(physical_resource_id=request.properties["name"])


@handler.delete
def delete(request):
    Path(os.environ["THINGS"], request.physical_resource_id).unlink(missing_ok=True)
