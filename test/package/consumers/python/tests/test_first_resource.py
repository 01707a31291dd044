"""Follows docs/start/getting-started-python.md with the command that pip installed. run.sh copies the page next to the app."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import boto3
import pydantic
import pytest
from moto.server import ThreadedMotoServer

COMMAND = Path(sys.executable).with_name("cdk-custom-resource-kit")

QUICK_OBSERVER = """
import json, os, sys
from http.client import HTTPConnection

server = HTTPConnection(sys.argv[1].removeprefix("http://"))
headers = {
    "Authorization": "AWS4-HMAC-SHA256 Credential=test/20270101/us-east-1/ssm/aws4_request",
    "Content-Type": "application/x-amz-json-1.1",
    "X-Amz-Target": "AmazonSSM.GetParameter",
}
server.request("POST", "/", json.dumps({"Name": "/shop/" + os.environ["PHYSICAL_ID"], "WithDecryption": True}), headers)
print(json.load(server.getresponse())["Parameter"]["Value"])
"""
"""Does what the page's observe.py does, without importing boto3."""


@pytest.fixture
def endpoint(monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    yield f"http://127.0.0.1:{server.get_host_and_port()[1]}"
    server.stop()


def test_the_first_resource_is_deployed_replaced_checked_and_tested_as_printed(tmp_path: Path, endpoint: str) -> None:
    def run(*command: object) -> str:
        # The user's own cache may have AWS packages.
        env = {**os.environ, "CDK_OUTDIR": "cdk.out", "XDG_CACHE_HOME": str(tmp_path / ".cache")}
        process = subprocess.run(list(map(str, command)), cwd=tmp_path, env=env, capture_output=True, text=True)
        assert process.returncode == 0, process.stdout + process.stderr
        return process.stdout

    def deploy() -> str:
        run(sys.executable, "app.py")
        output = run(COMMAND, "deploy", "cdk.out", "--state", "local.json", "--endpoint", endpoint)
        return re.findall(r"^Shop\.Parameter = (\S+)$", output, re.MULTILINE)[0]

    def measure_passwords() -> dict[str, int]:
        ssm = boto3.Session("test", "test", region_name="us-east-1").client("ssm", endpoint_url=endpoint)
        found = ssm.get_parameters_by_path(Path="/shop", Recursive=True, WithDecryption=True)["Parameters"]
        return {parameter["Name"]: len(parameter["Value"]) for parameter in found}

    def run_printed(program: str, *options: object) -> str:
        [arguments] = re.findall(rf"^{program}( .*|)$", page, re.MULTILINE)
        return run(COMMAND.with_name(program), *arguments.split(), *options)

    page = Path("getting-started-python.md").read_text()
    run("sh", "-ec", re.findall(r"^mkdir .*\ntouch .*$", page, re.MULTILINE)[0])
    for name, code in re.findall(r"```(?:py|ini)\n# (\S+)\n(.*?)```", page, re.DOTALL):
        (tmp_path / name).write_text(code.replace("http://127.0.0.1:4566", endpoint))

    assert "no issues found in 5 source files" in run_printed("mypy", "--config-file", Path("pyproject.toml").resolve())
    assert (deploy(), measure_passwords()) == ("/shop/database/1", {"/shop/database/1": 43})

    app = tmp_path / "app.py"
    app.write_text(app.read_text().replace("generation=1", "generation=2"))
    assert (deploy(), measure_passwords()) == ("/shop/database/2", {"/shop/database/2": 43})
    # The check would start this script dozens of times.
    assert len(run("env", "PHYSICAL_ID=database/2", sys.executable, "observe.py").strip()) == 43

    run(COMMAND, "destroy", "cdk.out", "--state", "local.json")
    [example] = re.findall(r"--example '(.*?)'", page)
    (tmp_path / "quick.py").write_text(QUICK_OBSERVER)
    observe = f"{sys.executable} -S quick.py {endpoint}"
    report = run(COMMAND, "check", "cdk.out", "--example", example, "--endpoint", endpoint, "--observe", observe)
    [printed] = re.findall(r"```text\n(.*?)```", page, re.DOTALL)
    assert report.partition("\n\n")[2] == printed
    assert measure_passwords() == {}

    # One of pydantic's requirements has a file that pytest takes for a test.
    (tmp_path / "password/requirements.txt").write_text(f"pydantic=={pydantic.VERSION}\n")
    run(sys.executable, "app.py")
    assert list(tmp_path.glob("cdk.out/asset.*/annotated_types/test_cases.py"))
    assert "1 passed" in run_printed("pytest")
    assert measure_passwords() == {}

    # This needs aws-cdk-lib, which the command takes from its wheel.
    (tmp_path / "loose.py").write_text("def on_event(event, context):\n    return {}\n")
    assert "behind aws-cdk-lib's Provider" in run(COMMAND, "check", "loose.py")


def test_the_command_does_not_start_jsii(tmp_path: Path) -> None:
    env = {**os.environ, "PYTHONPROFILEIMPORTTIME": "1", "XDG_CACHE_HOME": str(tmp_path)}

    process = subprocess.run([COMMAND, "--help"], env=env, capture_output=True, text=True, check=True)

    assert "deploy" in process.stdout
    assert "hashlib" in process.stderr and "jsii" not in process.stderr
