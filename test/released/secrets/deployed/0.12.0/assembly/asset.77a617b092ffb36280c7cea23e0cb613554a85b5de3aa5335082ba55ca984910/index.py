import os

from custom_resource_kit import Handler

handler = Handler(replace_on=["keys"])


@handler.apply
@handler.delete
def report(request):
    with open(os.environ["REPORTS"], "a") as file:
        print(request.request_type, "python", file=file)
    if request.request_type != "Delete" and request.properties["isRejected"]:
        raise ValueError(request.properties["keys"][0].removeprefix("key=") + " is rejected")
