"""Loads the handler that settings.json names, as if its folder were the function's code."""

import importlib.util
import json
import os
import sys
from pathlib import Path

settings = json.loads(Path(__file__).with_name("settings.json").read_text(encoding="utf-8"))
# The folder is the user's own, and may be an asset. The variable is for the programs that the handler starts.
sys.dont_write_bytecode = True
os.environ["PYTHONDONTWRITEBYTECODE"] = "1"
os.chdir(settings["folder"])
os.environ["LAMBDA_TASK_ROOT"] = settings["folder"]
# An installed cfnresponse or custom_resource_kit takes precedence over the provided one.
sys.path[:] = [settings["folder"], *sys.path, *settings["provided"]]

spec = importlib.util.spec_from_file_location(Path(settings["file"]).stem, settings["file"])
module = importlib.util.module_from_spec(spec)
sys.modules.setdefault(spec.name, module)
spec.loader.exec_module(module)
handler = getattr(module, settings["name"])
