"""The samples, messages and remedies of the pages that have handlers in Python."""

import re
import shutil
import sys
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module, invalidate_caches
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from custom_resource_kit.testing import DeploymentFailed, LocalResource, StackStuck

FOLDER = Path(__file__).parents[4] / "docs/write"
PAGES = ["python-handlers.md", "polling.md", "../test/unit-tests.md", "../operate/moving-from-aws-cdk-lib.md"]
GUIDE = "".join((FOLDER / page).read_text(encoding="utf-8") for page in PAGES)
BLOCKS = re.findall(r"^```py\n(# (\w+)\.py\n.*?)^```$", GUIDE, re.MULTILINE | re.DOTALL)
EARLIER_SAMPLES = (FOLDER / "../../test/docs/readme/samples-0.10.0.md").read_text(encoding="utf-8")
SERVICES = ["broker", "oauth", "search"]


@pytest.fixture(autouse=True)
def _samples(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    for code, name in BLOCKS:
        (tmp_path / f"{name}.py").write_text(code)
    for name in SERVICES:
        shutil.copy(Path(__file__).parents[1] / "handlers" / "service.py", tmp_path / f"{name}.py")
    (tmp_path / "things").mkdir()
    monkeypatch.setenv("FOLDER", str(tmp_path / "things"))
    monkeypatch.syspath_prepend(tmp_path)
    yield
    for file in tmp_path.glob("*.py"):
        sys.modules.pop(file.stem, None)


def load(name: str, code: str) -> Any:
    Path(sys.path[0], f"{name}.py").write_text(code)
    invalidate_caches()
    return import_module(name)


def find_sample(name: str) -> str:
    return str(next(code for code, one in BLOCKS if one == name))


def load_without_read() -> Any:
    return load("without_read", find_sample("oauth_client").replace("@handler.read\n", ""))


def load_earlier_topic() -> Any:
    (code,) = re.findall(r"^```py\n(.*?)^```$", EARLIER_SAMPLES, re.MULTILINE | re.DOTALL)
    return load("earlier_topic", code)


@pytest.mark.parametrize("name", re.findall(r"^def (test_\w+)", GUIDE, re.MULTILINE))
def test_each_sample_test_passes(name: str) -> None:
    (module,) = {module for code, module in BLOCKS if f"def {name}(" in code}
    getattr(import_module(module), name)()


def test_the_topic_with_declared_outputs_passes_the_sample_for_it() -> None:
    (typed,) = re.findall(r"^```py\n(@dataclass\nclass TopicOutputs.*?)^```$", GUIDE, re.MULTILINE | re.DOTALL)
    (test,) = re.findall(r"^```py\n(outputs = LocalResource.*?)^```$", GUIDE, re.MULTILINE | re.DOTALL)
    typed = typed.replace("...", "broker.create(topic.name, description=request.owner)")
    (call,) = re.findall(r"`(NamedHandler\(Topic, TopicOutputs.*?)`", GUIDE)
    typed = typed.replace("@handler.apply", f"handler = {call}\n@handler.apply")
    imports = "from topic import *\nfrom custom_resource_kit.testing import LocalResource"

    module = load("typed_topic", f"{imports}\n{typed}\nhandler.find(find)\nhandler.delete(delete)\n{test}")

    assert module.outputs == module.TopicOutputs(url="topics/orders", retention_days=7)


def test_the_decorated_handler_works_and_does_not_log_the_event(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("POWERTOOLS_LOGGER_LOG_EVENT", "true")

    assert LocalResource(import_module("index").handler).create(name="orders") == {"url": "topics/orders"}
    assert "ResponseURL" not in capsys.readouterr().out


def test_a_moved_topic_is_renamed_and_deleted() -> None:
    broker, resource = import_module("broker"), LocalResource(import_module("after").handler)
    broker.create("orders")
    resource.import_thing("Shop_Topic_K3J9QX2A", Name="orders", RetentionDays=7)
    resource.update()
    assert broker.find("orders")["retention_days"] == 7

    resource.update(Name="sales")
    assert (resource.physical_resource_id, broker.find("orders")) == ("sales", None)

    resource.delete()
    assert broker.find("sales") is None


def test_a_topic_is_adopted_changed_renamed_and_deleted() -> None:
    broker, resource = import_module("broker"), LocalResource(import_module("topic").handler)
    broker.create("orders", description=resource.owner)

    resource.create(name="orders", retention_days=1)
    resource.update(retention_days=2)
    resource.update_and_roll_back(name="sales")
    assert (broker.find("orders")["retention_days"], broker.find("sales")) == (2, None)

    resource.update(name="sales")
    assert (broker.find("orders"), broker.find("sales")["retention_days"]) == (None, 2)

    resource.delete()
    assert broker.find("sales") is None


def test_the_topic_of_another_owner_is_neither_overwritten_nor_deleted() -> None:
    broker, resource = import_module("broker"), LocalResource(import_module("topic").handler)
    resource.create(name="orders")
    broker.delete("orders")
    for name in ("orders", "sales"):
        broker.create(name, description="", retention_days=99)

    with pytest.raises(DeploymentFailed, match="has no ownership mark"):
        LocalResource(import_module("topic").handler, stack_name="Blog").create(name="sales")
    resource.delete()

    assert [broker.find(name)["retention_days"] for name in ("orders", "sales")] == [99, 99]


def test_without_read_a_client_that_was_deleted_by_hand_leaves_the_stack_stuck() -> None:
    resource = LocalResource(load_without_read().handler)
    import_module("oauth").delete(resource.create(realm="shop", name="web", scopes=[])["client_id"])

    with pytest.raises(StackStuck):
        resource.update(scopes=["read"])


def test_with_read_a_client_that_was_deleted_by_hand_does_not_leave_the_stack_stuck() -> None:
    oauth, sample = import_module("oauth"), import_module("oauth_client")
    resource = LocalResource(sample.handler)
    oauth.delete(resource.create(realm="shop", name="web", scopes=[])["client_id"])

    with pytest.raises(DeploymentFailed, match="seems to be gone"):
        resource.update(scopes=["read"])
    resource.delete()
    resource.create(realm="shop", name="web", scopes=["read"])

    assert len(oauth.list_clients("shop")) == 1


@pytest.mark.parametrize("retention_days", [9999, "long"])
def test_the_quoted_reasons_are_real(retention_days: object, monkeypatch: pytest.MonkeyPatch) -> None:
    def configure(name: str, description: str, retention_days: int) -> None:
        raise ValueError("The retention is too long.")

    monkeypatch.setattr(import_module("broker"), "configure", configure)
    properties = {"name": "orders", "retention_days": retention_days}

    with pytest.raises(DeploymentFailed) as failure:
        LocalResource(import_module("topic").handler, resource_type="Custom::Topic").create(properties)

    assert f"```\n{failure.value}\n```" in GUIDE


def test_a_checkpoint_deletes_the_client_but_an_adopted_one_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    oauth, resource = import_module("oauth"), LocalResource(import_module("oauth_client").handler)
    retained = oauth.create_client("blog", resource.owner)
    monkeypatch.delattr(oauth, "configure")

    for realm in ("shop", "blog"):
        with pytest.raises(DeploymentFailed):
            resource.create(realm=realm, name="web", scopes=[])

    assert (oauth.list_clients("shop"), [one["id"] for one in oauth.list_clients("blog")]) == ([], [retained])


def test_a_topic_that_has_lost_its_mark_is_updated_once_it_has_the_one_in_the_reason() -> None:
    broker, resource = import_module("broker"), LocalResource(import_module("topic").handler)
    resource.create(name="orders")
    broker.configure("orders", description="")
    with pytest.raises(DeploymentFailed, match="has no ownership mark") as failure:
        resource.update(retention_days=1)

    (mark,) = re.findall(r"set its mark to (\w+)", str(failure.value))
    broker.configure("orders", description=mark)
    resource.update(retention_days=1)
    resource.delete()

    assert broker.find("orders") is None


def test_an_existing_topic_is_adopted_with_the_adopt_that_the_reason_advises() -> None:
    broker, resource = import_module("broker"), LocalResource(import_module("topic").handler)
    broker.create("orders", description="")
    with pytest.raises(DeploymentFailed, match=r"add Things\.of\(resource\)\.adopt\(\)"):
        resource.create(name="orders")

    resource.create(name="orders", retention_days=1, OutputNames="#adopt")

    assert broker.find("orders")["retention_days"] == 1


def test_a_topic_without_a_mark_is_renamed_but_only_to_a_name_that_is_free() -> None:
    code = find_sample("topic").replace('["name"]', '["name"], has_mark=False')
    code = code.replace('Found(mark=topic["description"])', "topic").replace(", description=request.owner", "")
    broker, resource = import_module("broker"), LocalResource(load("unmarked", code).handler)
    broker.create("taken", retention_days=99)
    resource.create(name="orders")

    with pytest.raises(DeploymentFailed, match="already exists"):
        resource.update(name="taken")
    resource.update(name="sales")

    assert broker.find("orders") is None
    assert [broker.find(name)["retention_days"] for name in ("sales", "taken")] == [7, 99]


def test_a_dataclass_that_extends_found_lets_apply_reject_a_change() -> None:
    code = find_sample("topic")
    code = code.replace("handler = ", "@dataclass(frozen=True)\nclass Kept(Found):\n    days: int\n\n\nhandler = ")
    code = code.replace("Found(mark=", 'Kept(days=topic["retention_days"], mark=')
    code = code.replace(
        "if found is None:", "assert not found or found.days == topic.retention_days\n    if not found:"
    )
    resource = LocalResource(load("permanent", code).handler)
    resource.create(name="orders")

    with pytest.raises(DeploymentFailed, match="AssertionError"):
        resource.update(retention_days=1)

    assert import_module("broker").find("orders")["retention_days"] == 7


def test_the_topic_handler_of_0_10_0_switches_to_the_named_one_without_a_replacement() -> None:
    broker, versions = import_module("broker"), [load_earlier_topic().handler]
    resource = LocalResource(lambda event, context: versions[-1](event, context))
    resource.create(name="orders")
    broker.configure("orders", messages=3)
    before = broker.find("orders")

    versions.append(import_module("topic").handler)
    resource.update(retention_days=1)
    assert (resource.physical_resource_id, broker.find("orders")) == ("orders", {**before, "retention_days": 1})

    resource.update(name="sales")
    resource.delete()
    assert (broker.find("orders"), broker.find("sales")) == (None, None)


@pytest.mark.parametrize("has_switched", [False, True])
def test_a_rename_in_letter_case_keeps_the_topic_before_and_after_the_switch(
    has_switched: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    broker, versions = import_module("broker"), [load_earlier_topic().handler]
    locate = broker.locate
    monkeypatch.setattr(broker, "locate", lambda name: locate(name.lower()))
    resource = LocalResource(lambda event, context: versions[-1](event, context))
    resource.create(name="Orders")
    if has_switched:
        versions.append(import_module("topic").handler)

    with suppress(DeploymentFailed):
        resource.update(name="orders")

    assert broker.find("orders") is not None


def test_an_existing_client_is_replaced_once_it_has_read() -> None:
    oauth, sample = import_module("oauth"), load_without_read()
    oauth.create("client-7", realm="shop", description="")
    resource = LocalResource(sample.handler)
    resource.import_thing("client-7", realm="shop", name="web", scopes=[])
    with pytest.raises(DeploymentFailed, match="Cannot determine whether"):
        resource.update(realm="blog")
    assert (oauth.find("client-7")["realm"], oauth.list_clients("blog")) == ("shop", [])

    sample.handler.read(sample.read)
    resource.update(realm="blog")

    assert (oauth.find("client-7"), len(oauth.list_clients("blog"))) == (None, 1)


RENAMES: dict[str, tuple[dict[str, object], dict[str, object]]] = {
    "after": ({"name": "a", "retention_days": 1}, {"name": "b"}),
    "oauth_client": ({"realm": "a", "name": "web", "scopes": []}, {"realm": "b"}),
    "search_index": ({"dimension": 1}, {"dimension": 2}),
    "topic": ({"name": "a"}, {"name": "b"}),
}


@pytest.mark.parametrize("name", [name for code, name in BLOCKS if "replace_on=" in code])
def test_each_sample_deletes_the_new_thing_if_a_replacement_fails_after_it_has_returned(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (first, change), resource = RENAMES[name], LocalResource(import_module(name).handler)
    resource.create(first)
    things = list((tmp_path / "things").iterdir())
    flatten = Mock(side_effect=[ValueError("The outputs are invalid."), {}])
    monkeypatch.setattr("custom_resource_kit._response.flatten", flatten)

    with pytest.raises(DeploymentFailed, match="outputs are invalid"):
        resource.update(**change)

    assert list((tmp_path / "things").iterdir()) == things
