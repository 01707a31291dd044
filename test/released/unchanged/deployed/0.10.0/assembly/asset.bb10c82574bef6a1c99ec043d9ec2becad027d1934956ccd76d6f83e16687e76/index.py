import json
import os

from custom_resource_kit import Handler, Result

handler = Handler(replace_on=["name"])


def report(line):
    with open(os.environ["REPORTS"], "a") as file:
        print(line, file=file)


@handler.apply
def apply(request):
    report(f"{request.request_type} {request.properties['name']} {json.dumps(request.properties['flags'])}")
    return Result(outputs={"id": request.physical_resource_id})


@handler.delete
def delete(request):
    report(f"Delete {request.properties['name']}")


def job(event, context):
    report("job in Python")
