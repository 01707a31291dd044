"""Follows docs/start/getting-started-python.md with the command that pip installed. run.sh copies the page next to the app."""

import os
import re
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pydantic
import pytest

COMMAND = Path(sys.executable).with_name("cdk-custom-resource-kit")


def find_free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return int(probe.getsockname()[1])


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.fixture
def endpoint(monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    port = find_free_port()
    env = {"BIND_HOST": "127.0.0.1", "IOT_MTLS_ENABLED": "0", "SFTP_ENABLED": "0", "GATEWAY_PORT": str(port)}

    with subprocess.Popen([COMMAND.with_name("ministack")], env={**os.environ, **env}) as server:
        try:
            while not is_listening(port):
                assert server.poll() is None
                time.sleep(0.1)
            yield f"http://127.0.0.1:{port}"
        finally:
            server.kill()


@contextmanager
def start_postgres() -> Iterator[int]:
    """Starts the page's server, whose program run.sh names, and yields its port."""
    port = find_free_port()
    command = ["node", "--liftoff-only", os.environ["PGLITE_SERVER"], f"--port={port}", "--max-connections=10"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert any("listening" in line for line in server.stdout or [])
            yield port
        finally:
            server.kill()


@pytest.fixture
def ports() -> Iterator[tuple[int, int]]:
    with start_postgres() as first, start_postgres() as second:
        yield first, second


def list_users(port: int) -> dict[str, int]:
    """Returns the connection limit of each user that has a password."""
    query = "SELECT rolname, rolconnlimit FROM pg_authid WHERE rolpassword IS NOT NULL AND NOT rolsuper"
    with psycopg.connect(host="127.0.0.1", port=port, user="postgres") as database:
        return dict(database.execute(query).fetchall())


def test_the_first_resource_is_deployed_moved_checked_and_tested_as_printed(
    tmp_path: Path, endpoint: str, ports: tuple[int, int]
) -> None:
    def run(script: str, status: int = 0) -> str:
        path = f"{COMMAND.parent}{os.pathsep}{os.environ['PATH']}"
        # The user's own cache may have AWS packages.
        env = {**os.environ, "PATH": path, "CDK_OUTDIR": "cdk.out", "XDG_CACHE_HOME": str(tmp_path / ".cache")}
        process = subprocess.run(["sh", "-ec", script], cwd=tmp_path, env=env, capture_output=True, text=True)
        assert process.returncode == status, process.stdout + process.stderr
        return process.stdout

    def find_command(start: str) -> str:
        [command] = re.findall(rf"^{start}(?:.*\\\n)*.*$", page, re.MULTILINE)
        return str(command)

    def deploy(old: str = "", new: str = "", status: int = 0) -> str:
        app = tmp_path / "app.py"
        app.write_text(app.read_text().replace(old, new))
        return run(f"python app.py; {find_command('cdk-custom-resource-kit deploy')}", status)

    first, second = ports
    page = Path("getting-started-python.md").read_text()
    page = re.sub(r"\b5433\b", str(first), page).replace("http://127.0.0.1:4566", endpoint)
    for start in ("mkdir", "touch", "echo"):
        run(find_command(start))
    for name, code in re.findall(r"```py\n# (\S+)\n(.*?)```", page, re.DOTALL):
        (tmp_path / name).write_text(code)
    run(f"{find_command('curl')} --fail --noproxy '*'")

    config = Path("pyproject.toml").resolve()
    assert "no issues found in 5 source files" in run(f"{find_command('mypy')} --config-file {config}")
    assert "Shop.Login = bob@127.0.0.1" in deploy()
    assert list_users(first) == {"bob": 5}

    deploy('name="bob"', 'name="alice", connections=10')
    assert "UPDATE_ROLLBACK_COMPLETE" in deploy('"alice"', '"postgres"', status=1)
    assert list_users(first) == {"alice": 10}

    deploy('name="postgres"', 'name="bob"')
    assert "Shop.Login = bob@localhost" in deploy('"127.0.0.1"', '"localhost"')
    assert list_users(first) == {"bob": 10}

    deploy(f"port={first}", f"port={second}")
    assert (list_users(first), list_users(second)) == ({"bob": 10}, {"bob": 10})

    deploy(f"port={second}", f"port={first}")
    run(find_command("cdk-custom-resource-kit destroy"))
    [printed] = re.findall(r"```text\n(.*?)```", page, re.DOTALL)
    assert printed in run(find_command("cdk-custom-resource-kit check"))
    assert list_users(first) == {}

    # One of pydantic's requirements has a file that pytest takes for a test.
    (tmp_path / "users/requirements.txt").write_text(f"pydantic=={pydantic.VERSION}\n")
    run("python app.py")
    assert list(tmp_path.glob("cdk.out/asset.*/annotated_types/test_cases.py"))
    assert "1 passed" in run(find_command("pytest"))
    assert list_users(first) == {}

    # This needs aws-cdk-lib, which the command takes from its wheel.
    (tmp_path / "loose.py").write_text("def on_event(event, context):\n    return {}\n")
    assert "behind aws-cdk-lib's Provider" in run("cdk-custom-resource-kit check loose.py")


def test_the_command_does_not_start_jsii(tmp_path: Path) -> None:
    env = {**os.environ, "PYTHONPROFILEIMPORTTIME": "1", "XDG_CACHE_HOME": str(tmp_path)}

    process = subprocess.run([COMMAND, "--help"], env=env, capture_output=True, text=True, check=True)

    assert "deploy" in process.stdout
    assert "hashlib" in process.stderr and "jsii" not in process.stderr
