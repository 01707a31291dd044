"""
Calls the function of aws-cdk-lib's BucketDeployment, as Lambda would.

The arguments are the function's source file, the folder of its layer, and the event as JSON.
Prints the peak memory of the function or the AWS CLI, in kB.
"""

import json
import os
import resource
import sys
import types

source, layer, event = sys.argv[1:]
sys.path.insert(0, os.path.join(layer, "awscli"))

import botocore.session  # noqa: E402  This is the layer's copy.

# The function creates two clients, but uses neither here.
boto3 = types.ModuleType("boto3")
boto3.client = lambda name, config=None: botocore.session.get_session().create_client(name, config=config)
sys.modules["boto3"] = boto3

with open(source, encoding="utf8") as file:
    code = file.read()
for original, replacement in {
    '"/opt/awscli/aws"': json.dumps(os.path.join(layer, "awscli", "aws")),
    # Python's path also differs from Lambda's.
    "check_call([aws]": f"check_call([{json.dumps(sys.executable)}, aws]",
}.items():
    if original not in code:
        raise SystemExit(f"{source}: This version does not contain {original}.")
    code = code.replace(original, replacement)
module = types.ModuleType("index")
exec(compile(code, source, "exec"), module.__dict__)
module.handler(json.loads(event), types.SimpleNamespace(log_stream_name="bench"))
# getrusage would report the parent process's peak if that was higher, so read this process's own from /proc.
with open("/proc/self/status", encoding="utf8") as file:
    own = int(next(line for line in file if line.startswith("VmHWM")).split()[1])
print(max(own, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss))
