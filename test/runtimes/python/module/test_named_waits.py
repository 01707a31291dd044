"""How a `NamedHandler` deals with a slow service, as in test/lambda/runtime/define/named/wait.test.ts."""

import math
import re
import threading
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from custom_resource_kit import Found, NamedHandler, Request, Result, _named_confirm
from custom_resource_kit._named_confirm import CONFLICT_WORDS
from custom_resource_kit.testing import DeploymentFailed, LocalResource


@dataclass
class Thing:
    mark: str
    created_at: float
    marked_at: float
    gone_at: float = math.inf


@dataclass
class Service:
    """It rejects the size `bad` after it has created the thing, and `denied` before. Its clock is simulated."""

    waited: float = 0
    thing_delay: float = 0
    mark_delay: float = 0
    deletion_delay: float = 0
    find_fails_at: float | None = None
    deletion_result: Result | None = None
    things: dict[str, Thing] = field(default_factory=dict)
    applied: list[tuple[object, str]] = field(default_factory=list)
    marks_by_size: dict[object, str] = field(default_factory=dict)

    def sleep(self, seconds: float) -> None:
        self.waited += seconds

    def list_names(self) -> list[str]:
        return [name for name, thing in self.things.items() if self.waited < thing.gone_at]

    def find(self, request: Request[Any]) -> Found | None:
        if self.waited == self.find_fails_at:
            raise OSError("The connection was reset.")

        thing = self.things.get(request.properties["name"])
        if thing is None or not thing.created_at + self.thing_delay <= self.waited < thing.gone_at:
            return None
        return Found(mark=thing.mark if self.waited >= thing.marked_at + self.mark_delay else None)

    def apply(self, request: Request[Any], found: Found | None) -> None:
        size = request.properties.get("size")
        self.applied.append((size, request.idempotency_token))
        if size in ("denied", "duplicate"):
            raise ValueError(f"The request is {size}.")

        mark = self.marks_by_size.get(size, request.short_owner)
        self.things[request.properties["name"]] = Thing(mark, -math.inf if found else self.waited, self.waited)
        if size == "bad":
            raise ValueError("The size is rejected.")

    def delete(self, request: Request[Any], _found: Found) -> Result | None:
        self.things[request.properties["name"]].gone_at = self.waited + self.deletion_delay
        return self.deletion_result

    def declare(self, timeout: float | None = 300, *, has_mark: Any = True) -> LocalResource:
        handler = NamedHandler(replace_on=["name"], has_mark=has_mark)
        handler.find(self.find)
        handler.apply(self.apply)
        handler.delete(self.delete)
        return LocalResource(handler, timeout=timeout)


@pytest.fixture
def service(monkeypatch: pytest.MonkeyPatch) -> Service:
    service, now = Service(), time.time
    monkeypatch.setattr(time, "sleep", service.sleep)
    monkeypatch.setattr(time, "time", lambda: now() + service.waited)
    return service


def test_a_prompt_service_never_waits(service: Service) -> None:
    resource = service.declare()

    resource.create(name="a")
    resource.update(size=2)
    with pytest.raises(DeploymentFailed):
        resource.update(name="b", size="bad")
    resource.delete()

    assert (service.waited, service.list_names()) == (0, [])


@pytest.mark.parametrize("delay", ["thing_delay", "mark_delay"])
def test_a_new_thing_that_shows_late_is_there_for_its_rollback(service: Service, delay: str) -> None:
    setattr(service, delay, 80)
    resource = service.declare()

    resource.create(name="a")
    resource.delete()

    assert service.list_names() == []


def test_a_missing_mark_fails_the_create_after_90_seconds(service: Service) -> None:
    service.mark_delay = math.inf

    with pytest.raises(DeploymentFailed, match=r'"a" was not deleted.*Store owner or short_owner in apply'):
        service.declare().create(name="a")

    assert round(service.waited) == 90


@pytest.mark.parametrize(("timeout", "waited"), [(60, 15), (None, 0)])
def test_a_missing_mark_only_warns_with_less_time_or_in_a_plain_unit_test(
    service: Service, timeout: float | None, waited: int
) -> None:
    service.mark_delay = math.inf

    service.declare(timeout).create(name="a")

    assert round(service.waited) == waited


def test_a_thing_that_find_never_shows_fails_the_create_only_if_nothing_could_adopt_it(service: Service) -> None:
    service.thing_delay = math.inf

    service.declare().create(name="a")
    with pytest.raises(DeploymentFailed, match='find does not return "b" after apply'):
        service.declare(has_mark=False).create(name="b")


@pytest.mark.parametrize("find_fails_at", [None, 0.1])
def test_the_rollback_of_a_failed_create_finds_a_thing_that_shows_late(
    service: Service, find_fails_at: float | None
) -> None:
    service.thing_delay, service.find_fails_at = 8, find_fails_at

    with pytest.raises(DeploymentFailed):
        service.declare().create(name="a", size="bad")

    assert service.list_names() == []


def test_after_a_failed_poll_the_rollback_of_a_create_finds_a_thing_that_shows_late(service: Service) -> None:
    def apply(request: Request[Any], found: Found | None) -> Result:
        service.apply(request, found)
        return Result(pending=1)

    def poll(_request: Request[Any]) -> None:
        raise OSError("The build has failed.")

    service.thing_delay = 8
    handler = NamedHandler(replace_on=["name"])
    handler.find(service.find)
    handler.apply(apply)
    handler.delete(service.delete)
    handler.poll(poll)

    with pytest.raises(DeploymentFailed, match="The build has failed"):
        LocalResource(handler, timeout=300).create(name="a")

    assert service.list_names() == []


def test_a_failed_replacement_keeps_and_names_a_thing_that_shows_late(service: Service) -> None:
    service.thing_delay = 8
    resource = service.declare()
    resource.create(name="a")

    with pytest.raises(DeploymentFailed, match='"b" was not deleted'):
        resource.update(name="b", size="bad")

    assert service.list_names() == ["a", "b"]


@pytest.mark.parametrize(
    ("size", "has_mark", "waited"), [("denied", True, 10), ("duplicate", True, 0), ("denied", False, 0)]
)
def test_the_wait_after_a_failed_apply(service: Service, size: str, has_mark: bool, waited: int) -> None:
    with pytest.raises(DeploymentFailed):
        service.declare(has_mark=has_mark).create(name="a", size=size)

    assert round(service.waited) == waited


@pytest.mark.parametrize(
    ("result", "delay", "names"), [(None, 8, ["a"]), (Result(pending=1), 80, ["a"]), (None, 80, ["a", "b"])]
)
def test_the_deletion_of_a_failed_replacement_ends_or_is_named(
    service: Service, result: Result | None, delay: int, names: list[str]
) -> None:
    service.deletion_result, service.deletion_delay = result, delay
    resource = service.declare()
    resource.create(name="a")

    with pytest.raises(DeploymentFailed) as failure:
        resource.update(name="b", size="bad")

    assert service.list_names() == names
    assert ('"b" is still being deleted' in str(failure.value)) == ("b" in names)


def test_a_failed_replacement_deletes_a_thing_whose_mark_alone_shows_late(service: Service) -> None:
    service.mark_delay = 8
    resource = service.declare()
    resource.create(name="a")

    with pytest.raises(DeploymentFailed):
        resource.update(name="b", size="bad")

    assert service.list_names() == ["a"]


def build_error(**members: object) -> Exception:
    error = ValueError("No.")
    for name, value in members.items():
        setattr(error, name, value)
    return error


@pytest.mark.parametrize(
    "error",
    [
        build_error(status=409),
        build_error(__cause__=build_error(__context__=FileExistsError())),
        build_error(exceptions=(ValueError("Duplicate entry"),)),
    ],
)
def test_a_conflict_anywhere_in_the_error_keeps_the_thing(
    service: Service, monkeypatch: pytest.MonkeyPatch, error: Exception
) -> None:
    def apply(request: Request[Any], found: Found | None) -> None:
        Service.apply(service, request, found)
        raise error

    monkeypatch.setattr(service, "apply", apply)

    with pytest.raises(DeploymentFailed):
        service.declare().create(name="a")

    assert service.list_names() == ["a"]


def test_an_error_of_find_does_not_end_a_wait(service: Service, monkeypatch: pytest.MonkeyPatch) -> None:
    def find(request: Request[Any]) -> Found | None:
        if service.things and service.waited < 20:
            raise ValueError("The table is being created.")
        return Service.find(service, request)

    monkeypatch.setattr(service, "find", find)
    service.marks_by_size = {1: "payments"}

    with pytest.raises(DeploymentFailed, match='It shows "payments"'):
        service.declare().create(name="a", size=1)


def test_a_create_fails_if_the_thing_that_it_has_adopted_vanishes(
    service: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    service.declare().create(name="a")
    monkeypatch.setattr(service, "apply", lambda _request, _found: service.things.clear())

    with pytest.raises(DeploymentFailed, match=r'^"a" was adopted, and has vanished'):
        service.declare().create(name="a")


def test_a_delete_request_does_not_wait_for_a_soft_deletion(service: Service) -> None:
    service.deletion_delay = math.inf
    resource = service.declare()
    resource.create(name="a")

    resource.delete()

    assert service.waited == 0


def test_an_update_that_removes_the_mark_restores_it_and_fails(service: Service) -> None:
    resource = service.declare()
    resource.create(name="a", size="old")
    service.marks_by_size = {"new": ""}

    with pytest.raises(DeploymentFailed, match='apply has removed the mark of "a"'):
        resource.update(size="new")
    resource.delete()

    assert (round(service.waited), service.list_names()) == (90, [])


def test_an_update_ends_with_the_new_properties_if_the_old_ones_do_not_restore_the_mark(service: Service) -> None:
    resource = service.declare()
    resource.create(name="a", size="old")
    service.marks_by_size = {"new": "payments", "old": "payments"}

    resource.update(size="new")

    sizes, tokens = zip(*service.applied, strict=True)
    assert (sizes, len(set(tokens))) == (("old", "new", "old", "new"), 4)


def test_without_a_mark_delete_unknown_is_rejected(service: Service) -> None:
    with pytest.raises(TypeError, match="Remove delete_unknown"):
        NamedHandler(replace_on=["name"], has_mark=False).delete_unknown(service.delete)


def test_has_mark_must_be_a_boolean(service: Service) -> None:
    with pytest.raises(TypeError, match="has_mark must be True or False"):
        service.declare(has_mark="false")


def test_an_annotation_may_name_only_the_properties() -> None:
    assert isinstance(NamedHandler[Thing](Thing, replace_on=["mark"]), NamedHandler)


def test_the_words_of_a_conflict_are_those_of_the_runtime() -> None:
    source = (Path(__file__).parents[4] / "lambda/shared/conflict.ts").read_text()

    lines = re.findall(r"^  '(.+)',$", source, re.MULTILINE)

    assert "|".join(lines).replace("\\\\", "\\") == CONFLICT_WORDS


def test_a_replacement_without_marks_abandons_a_hanging_lookup_of_the_old_name(
    service: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert _named_confirm._BRIEF_LOOKUP_SECONDS == 3
    monkeypatch.setattr(_named_confirm, "_BRIEF_LOOKUP_SECONDS", 0.01)
    is_gone, test_ended = threading.Event(), threading.Event()

    def find(request: Request[Any]) -> Found | None:
        if is_gone.is_set() and (request.request_type, request.properties["name"]) == ("Update", "a"):
            test_ended.wait()
        return Service.find(service, request)

    monkeypatch.setattr(service, "find", find)
    resource = service.declare(has_mark=False)
    resource.create(name="a")
    is_gone.set()

    try:
        resource.update(name="b")
    finally:
        test_ended.set()

    assert service.list_names() == ["b"]


def test_a_replacement_of_a_missing_thing_without_marks_waits_for_a_pending_new_one_to_show(service: Service) -> None:
    handler = NamedHandler(replace_on=["name"], has_mark=False)
    handler.find(service.find)
    handler.apply(lambda request, found: service.apply(request, found) or Result(pending="starting"))
    handler.poll(lambda _request: None)
    handler.delete(service.delete)
    resource = LocalResource(handler, timeout=300)
    resource.create(name="a")
    service.things.clear()
    service.thing_delay = 20

    resource.update(name="b")

    assert service.list_names() == ["b"]
