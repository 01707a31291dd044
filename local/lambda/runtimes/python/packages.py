"""Runs before a function's code. Decides which of the locally installed packages that code can import.

A package that is only installed locally causes a warning. Unless a layer is not loaded, the import also fails, as in
Lambda. If the packages in the code were compiled for another platform, the local ones take their place. The table in
layer-packages.ts has the rules for layers. A source folder, which no build has completed, can import any package.
"""

import json
import os
import re
import sys
import traceback
from importlib.machinery import PathFinder

# Lambda provides pip, its runtime client, the AWS SDK and their dependencies.
IN_LAMBDA = "pip awslambdaric simplejson boto3 botocore s3transfer jmespath dateutil six urllib3".split()
CODE = os.getcwd() + os.sep
# See PythonSetup in python-program.ts.
SETTINGS = json.loads(os.environ.pop("CUSTOM_RESOURCE_KIT_PACKAGES"))
LAYERS = SETTINGS["layers"]
PHRASES = json.loads(os.environ["CUSTOM_RESOURCE_KIT_PHRASES"])
FIX = (
    "Unless a layer provides it, use ProviderHandler.fromPython, and add it to the handler's requirements.txt. "
    'In a uv project, if the folder is "handler" and lacks that file, instead run uv init --bare handler, and '
    "uv add --package handler NAME."
)


def list_with_layers_last() -> "list[str]":
    return [folder for folder in sys.path if folder not in LAYERS] + LAYERS


def list_added_folders() -> "list[str]":
    """Lists the local copies of the folders of Lambda that the function has put into `sys.path` or `PYTHONPATH`."""
    copies = {"/var/task/": CODE, "/opt/": os.environ.get("CUSTOM_RESOURCE_KIT_OPT")}
    entries = [f"{entry}/" for entry in sys.path]
    return [
        os.path.join(copy, entry[len(root) :])
        for entry in entries
        for root, copy in copies.items()
        if copy is not None and entry.startswith(root)
    ]


def find_deployed_module(file: str) -> "str | None":
    """Returns the top-level module that a file belongs to, if it is in the function's code or in a layer."""
    for root in [CODE, *(folder + os.sep for folder in LAYERS), *list_added_folders()]:
        if file.startswith(root):
            return re.match(r"\w*", file[len(root) :])[0]
    return None


class LambdaPathFinder(PathFinder):
    """Python's own finder, without the packages that Lambda lacks."""

    @classmethod
    def find_spec(cls, name, path=None, target=None):
        if name == "custom_resource_kit" and sys.version_info < (3, 10):
            raise ImportError(
                f"custom_resource_kit requires Python 3.10 or later, but {sys.executable} is 3.{sys.version_info[1]}. "
                "Install a later version, or pass its path with --python or the python option."
            )
        if not path and SETTINGS["prefersLocal"] and name in SETTINGS["installed"]:
            # Pure packages too, because one such as pydantic requires the exact version of its compiled part.
            folders = list_with_layers_last()
            outside = [folder for folder in folders if not (os.path.abspath(folder) + os.sep).startswith(CODE)]
            return super().find_spec(name, outside, target) or super().find_spec(name, None, target)
        if not path and name in SETTINGS["replaceable"]:
            return super().find_spec(name, list_with_layers_last(), target)
        spec = super().find_spec(name, path, target)
        if spec is None and not path:
            return super().find_spec(name, list_added_folders(), target)
        if spec is None or path or name in IN_LAMBDA or SETTINGS["isUnbuilt"]:
            return spec
        if super().find_spec(name, LAYERS, target) is not None:
            return spec
        # A namespace package has folders, but no origin.
        origin = spec.origin or next(iter(spec.submodule_search_locations or []), "")
        if f"-packages{os.sep}" not in origin or origin.startswith(CODE):
            return spec
        added = super().find_spec(name, list_added_folders(), target)
        if added is not None and added.origin is not None:
            return added
        callers = (frame.f_code.co_filename for frame, _ in traceback.walk_stack(sys._getframe(1)))
        importer = next((file for file in callers if not file.startswith("<")), "")
        importing_module = find_deployed_module(importer)
        if importing_module is None:
            return spec
        if importing_module not in SETTINGS["installed"] + SETTINGS["installedInLayers"]:
            print(json.dumps({"level": "warn", "message": f"{name} {PHRASES['notInCode']} {FIX}"}))
        elif SETTINGS["isOtherVersion"]:
            # A package may require a backport, such as typing_extensions, only on this version of Python.
            return spec
        return None if SETTINGS["hidesPackages"] else spec


if "cachedSdk" in SETTINGS:
    # The cache comes last, unless its boto3 would meet another version of botocore, such as the one for ministack.
    has_only_botocore = PathFinder.find_spec("botocore") is not None and PathFinder.find_spec("boto3") is None
    sys.path.insert(1 if has_only_botocore else len(sys.path), SETTINGS["cachedSdk"])

# Only the function's code precedes its layers: https://docs.aws.amazon.com/lambda/latest/dg/python-package.html
sys.path[1:1] = LAYERS

sys.meta_path[sys.meta_path.index(PathFinder)] = LambdaPathFinder
