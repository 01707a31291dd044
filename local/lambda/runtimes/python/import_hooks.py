"""Runs before a function's code. Adapts crhelper and botocore to a local deployment when the function imports them."""

import json
import os
import re
import sys
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType
from typing import Optional, Sequence

PHRASES = json.loads(os.environ["CUSTOM_RESOURCE_KIT_PHRASES"])


def remove_sleep(module: ModuleType) -> None:
    """crhelper sleeps for two minutes before it responds to a Delete, so that its logs reach CloudWatch before the
    stack deletes the function. Local logs arrive at once.

    https://github.com/aws-cloudformation/custom-resource-helper
    """
    if hasattr(module, "CfnResource"):
        module.CfnResource._wait_for_cwlogs = lambda *args, **kwargs: None


def watch_responses(module: ModuleType) -> None:
    """Every session of botocore registers these handlers.

    https://boto3.amazonaws.com/v1/documentation/api/latest/guide/events.html
    """
    module.BUILTIN_HANDLERS.append(("before-parse", warn_of_emulator_gap))


def warn_of_emulator_gap(event_name: str, response_dict: dict, **_: object) -> None:
    """ministack reports a service that it lacks in a form that botocore reads as an error without a message. Its error
    for an action reads as if the action were misspelled.

    https://docs.aws.amazon.com/sdkref/latest/guide/ss-endpoints-table.html
    """
    if response_dict["status_code"] not in (400, 404):
        return
    gaps = [gap for gap in PHRASES["emulatorGaps"] if re.search(gap["pattern"].encode(), response_dict["body"])]
    if not gaps:
        return
    # The event's name has the service's ID, as in `before-parse.service-catalog.ListPortfolios`.
    service = event_name.split(".")[1]
    variable = "AWS_ENDPOINT_URL_" + service.upper().replace("-", "_")
    message = gaps[0]["message"].format(service=service, variable=variable)
    print(json.dumps({"level": "warn", "message": message}))


HOOKS = {"crhelper.resource_helper": remove_sleep, "botocore.handlers": watch_responses}


class HookFinder:
    """Calls a module's hook after it has run, whether it is installed or is a part of the function's code."""

    @staticmethod
    def find_spec(
        name: str, path: Optional[Sequence[str]] = None, target: Optional[ModuleType] = None
    ) -> Optional[ModuleSpec]:
        # The function's code may have the package in a folder of its own.
        hook = HOOKS.get(".".join(name.split(".")[-2:]))
        spec = hook and PathFinder.find_spec(name, path, target)
        if spec is None:
            return None
        execute = spec.loader.exec_module

        def execute_with_hook(module: ModuleType) -> None:
            execute(module)
            hook(module)

        spec.loader.exec_module = execute_with_hook
        return spec


sys.meta_path.insert(0, HookFinder)
