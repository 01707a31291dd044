"""Runs before a function's code. Warns if that code imports a package that is only installed locally."""

import json
import os
import sys
import traceback
from importlib.machinery import PathFinder

# Lambda provides its runtime client, the AWS SDK and their dependencies.
IN_LAMBDA = "awslambdaric simplejson boto3 botocore s3transfer jmespath dateutil six urllib3".split()
CODE = os.getcwd() + os.sep


class ImportObserver:
    """Never finds a module, so that Python continues with its own finders."""

    def find_spec(self, name, path, target=None):
        spec = None if path or name in IN_LAMBDA else PathFinder.find_spec(name)
        origin = (spec and spec.origin) or ""
        if f"-packages{os.sep}" not in origin or origin.startswith(CODE):
            return
        callers = (frame.f_code.co_filename for frame, _ in traceback.walk_stack(sys._getframe(1)))
        importer = next((file for file in callers if not file.startswith("<")), "")
        if importer.startswith(CODE):
            fix = "Unless a layer provides it, install it into the function's folder with pip install --target."
            print(json.dumps({"level": "warn", "message": f"{name} is not in the function's code. {fix}"}))


sys.meta_path.insert(0, ImportObserver())
