"""The app in tenants/ uses `define_construct`. mypy checks it, and the installed command deploys it."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import custom_resource_kit
import pytest

APP = Path(__file__).parents[1] / "tenants"
COMMAND = Path(sys.executable).with_name("cdk-custom-resource-kit")


def run(*command: object, cwd: Path = APP, env: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    arguments = list(map(str, command))
    return subprocess.run(arguments, cwd=cwd, env={**os.environ, **(env or {})}, capture_output=True, text=True)


@pytest.mark.parametrize(
    "files", [["app.py", "mistakes.py", "custom_resource_kit"], ["handler"]], ids=["app", "handler"]
)
def test_mypy_accepts_the_code_and_reports_each_mistake(tmp_path: Path, files: list[str]) -> None:
    shutil.copytree(APP, tmp_path, dirs_exist_ok=True)
    # mypy reports no error in an installed package, and only this environment has the CDK for checking cdk.py.
    shutil.copytree(Path(custom_resource_kit.__file__).parent, tmp_path / "custom_resource_kit")

    # With `strict`, an unused `type: ignore` is an error.
    process = run(sys.executable, "-m", "mypy", "--config-file", APP.with_name("pyproject.toml"), *files, cwd=tmp_path)

    assert process.returncode == 0, process.stdout


def test_three_tenants_are_deployed_rolled_back_replaced_and_destroyed(tmp_path: Path) -> None:
    things, assembly = tmp_path / "things", tmp_path / "cdk.out"
    things.mkdir()
    env = {"CDK_OUTDIR": str(assembly), "XDG_CACHE_HOME": str(tmp_path / ".cache")}
    options = [assembly, "--state", tmp_path / "local.json", "--env", f"THINGS={things}"]

    def deploy(name: str, seats: int, *more: str) -> str:
        synthesis = run(sys.executable, "app.py", name, seats, env=env)
        assert synthesis.returncode == 0, synthesis.stderr
        return run(COMMAND, "deploy", *options, *more, env=env).stdout

    def read_things() -> dict[str, object]:
        return {file.name: json.loads(file.read_text()) for file in things.iterdir()}

    def list_wanted(name: str, seats: int) -> dict[str, object]:
        defaults = {"seats": 5, "is_active": False, "hosts": [], "tags": {}}
        tenants = [
            {"name": name, "seats": seats},
            {"name": f"id-{name}-test", "seats": seats, "is_active": True, "hosts": [f"{name}.example", "www"]},
            {"name": "plain", "tags": {"tier": "free", "team": "sales"}},
        ]
        return {tenant["name"]: {**defaults, **tenant} for tenant in tenants}

    assert "Tenants.TenantId = id-id-acme-test" in deploy("acme", 7)
    assert read_things() == list_wanted("acme", 7)

    assert "UPDATE_ROLLBACK_COMPLETE" in deploy("globex", 7, "--force-rollback")
    assert read_things() == list_wanted("acme", 7)

    # The validator has waited for the token's value.
    assert "seats must be positive" in deploy("acme", 0, "--parameters", "Seats=0")
    assert read_things() == list_wanted("acme", 7)

    assert "Tenants.TenantId = id-id-globex-test" in deploy("globex", 9, "--parameters", "Seats=9")
    assert read_things() == list_wanted("globex", 9)

    assert not [file.name for file in assembly.glob("asset.*/custom_resource_kit/*cdk*")]
    assert list(assembly.glob("asset.*/custom_resource_kit/_handler.py"))

    assert "DELETE_COMPLETE" in run(COMMAND, "destroy", *options, env=env).stdout
    assert read_things() == {}
