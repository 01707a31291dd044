from custom_resource_kit import Handler

handler = Handler()


@handler.apply
def apply(request):
    pass


def job(event, context):
    pass
