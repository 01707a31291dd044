"""Follows "Retain what holds data" in docs/operate/lost-things.md. run.sh copies the page next to the app."""

import json
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest
from aws_cdk import App, CfnOutput, RemovalPolicy, Stack
from aws_cdk.assertions import Template
from cdk_custom_resource_kit import ProviderHandler, ResourceProvider

COMMAND = Path(sys.executable).with_name("cdk-custom-resource-kit")
HANDLER = Path(__file__).parents[1] / "databases" / "index.py"
SECTION = Path("lost-things.md").read_text().partition("\n## Retain what holds data\n")[2]
[RECIPE, *_] = re.findall(r"```py\n(.*?)```", SECTION, re.DOTALL)
ROWS = "three orders"


@dataclass
class Properties:
    name: str


def add_database(stack: Stack, name: str, construct_id: str = "Orders", **options: object) -> None:
    recipe = {"Properties": Properties}
    # The handler's `create` fails for another owner's database.
    exec(RECIPE.replace("Properties)", "Properties, fails_if_exists=True)"), recipe)
    provider = ResourceProvider(stack, "Provider", handler=ProviderHandler.from_python(str(HANDLER)))
    database = recipe["Database"](stack, construct_id, provider=provider, name=name, **options)
    CfnOutput(stack, "Name", value=database.ref)


class Shop:
    """A stack with one database, which the installed command deploys."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.databases = folder / "databases"
        self.databases.mkdir()
        # The handler creates this file whenever its function starts.
        self.started = folder / "started"

    def deploy(self, name: str, *flags: str, **options: object) -> str:
        app = App(outdir=str(self.folder / "cdk.out"))
        add_database(Stack(app, "Shop"), name, **options)
        app.synth()
        return self.run("deploy", *flags)

    def run(self, command: str, *flags: str) -> str:
        variables = ["--env", f"DATABASES={self.databases}", "--env", f"STARTED={self.started}"]
        arguments = [COMMAND, command, "cdk.out", "--state", "local.json", *variables, *flags]
        # The user's own cache may have AWS packages.
        env = {**os.environ, "XDG_CACHE_HOME": str(self.folder / ".cache")}
        process = subprocess.run(arguments, cwd=self.folder, env=env, capture_output=True, text=True)
        return process.stdout + process.stderr

    def fill(self, name: str) -> None:
        file = self.databases / name
        file.write_text(json.dumps({**json.loads(file.read_text()), "rows": ROWS}))

    def list_rows(self) -> dict[str, str]:
        return {file.name: json.loads(file.read_text())["rows"] for file in self.databases.iterdir()}


@pytest.mark.parametrize(
    ("options", "policy"),
    [({}, "Retain"), ({"removal_policy": RemovalPolicy.DESTROY}, "Delete"), ({"removal_policy": None}, "Delete")],
    ids=["omitted", "DESTROY", "None"],
)
def test_the_default_retains_unless_the_user_passes_any_value(
    stack: Stack, options: dict[str, object], policy: str
) -> None:
    add_database(stack, "orders", **options)

    Template.from_stack(stack).has_resource(
        "Custom::Database", {"DeletionPolicy": policy, "UpdateReplacePolicy": policy}
    )


def test_a_changed_name_loses_nothing_in_its_rollback_in_its_retry_or_when_it_is_changed_back(tmp_path: Path) -> None:
    shop = Shop(tmp_path)
    assert "Shop.Name = orders" in shop.deploy("orders")
    shop.fill("orders")
    both = {"orders": ROWS, "sales": ""}

    assert "UPDATE_ROLLBACK_COMPLETE" in shop.deploy("sales", "--force-rollback")
    assert shop.list_rows() == both

    assert "Shop.Name = sales" in shop.deploy("sales")
    assert shop.list_rows() == both

    assert "Shop.Name = orders" in shop.deploy("orders")
    assert shop.list_rows() == both


def test_a_switch_to_retain_sends_no_request_and_a_recreated_stack_adopts_its_thing(tmp_path: Path) -> None:
    shop = Shop(tmp_path)
    assert "Shop.Name = orders" in shop.deploy("orders", removal_policy=RemovalPolicy.DESTROY)
    shop.fill("orders")
    shop.started.unlink()

    assert "UPDATE_COMPLETE" in shop.deploy("orders")
    assert "DELETE_COMPLETE" in shop.run("destroy")
    assert not shop.started.exists()

    # The first re-creation adopts the thing, and is then rolled back.
    output = shop.run("deploy", "--force-rollback")
    assert re.search(r"CREATE_COMPLETE.*Custom::Database", output) and "ROLLBACK_COMPLETE" in output, output
    assert shop.list_rows() == {"orders": ROWS}

    assert "Shop.Name = orders" in shop.run("deploy")
    assert shop.list_rows() == {"orders": ROWS}


def test_a_renamed_construct_fails_on_the_taken_name_and_the_data_outlives_the_stack(tmp_path: Path) -> None:
    shop = Shop(tmp_path)
    assert "Shop.Name = orders" in shop.deploy("orders")
    shop.fill("orders")

    output = shop.deploy("orders", construct_id="Sales")
    assert "The database orders belongs to another owner." in output
    assert "UPDATE_ROLLBACK_COMPLETE" in output

    assert "DELETE_COMPLETE" in shop.run("destroy")
    assert shop.list_rows() == {"orders": ROWS}
