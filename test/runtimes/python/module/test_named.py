"""What is particular to `NamedHandler` in Python. test/lifecycles/scenarios plays its lifecycles in both languages."""

import enum
import json
import re
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from custom_resource_kit import Found, NamedHandler, Request, Result
from custom_resource_kit._wire import UNKNOWN
from custom_resource_kit.testing import DeploymentFailed, LocalResource

ERRORS = json.loads((Path(__file__).parents[3] / "lambda/runtime/define/named/conflicts.json").read_bytes())


class Service:
    """It ignores letter case, and stores each thing's mark."""

    def __init__(self) -> None:
        self.marks: dict[str, str | None] = {}

    def find(self, request: Request[Any]) -> Found | None:
        name = request.properties["name"].lower()
        return Found(mark=self.marks[name]) if name in self.marks else None

    def apply(self, request: Request[Any], _found: Found | None) -> None:
        self.marks[request.properties["name"].lower()] = request.short_owner

    def delete(self, request: Request[Any], _found: Found) -> None:
        del self.marks[request.properties["name"].lower()]

    def declare(self, timeout: float | None = None, **overrides: Callable[..., object]) -> LocalResource:
        handler = NamedHandler(replace_on=["name"])
        for name, function in {"find": self.find, "apply": self.apply, "delete": self.delete, **overrides}.items():
            getattr(handler, name)(function)
        return LocalResource(handler, timeout=timeout)


@pytest.fixture
def service() -> Service:
    return Service()


def fail(*_: object) -> None:
    raise ValueError("The size is rejected.")


@pytest.mark.parametrize("replace_on", [[], "name", "all"])
def test_replace_on_must_list_properties(replace_on: Any) -> None:
    with pytest.raises(TypeError, match="replace_on must list the properties that name the thing"):
        NamedHandler(replace_on=replace_on)


def test_a_missing_function_fails_the_create_before_any_call(service: Service) -> None:
    handler = NamedHandler(replace_on=["name"])
    handler.apply(service.apply)

    with pytest.raises(DeploymentFailed, match=r"Register @handler\.find and @handler\.delete\."):
        LocalResource(handler).create(name="a")
    assert service.marks == {}


def test_a_function_is_registered_once(service: Service) -> None:
    handler = NamedHandler(replace_on=["name"])
    handler.apply(service.apply)

    with pytest.raises(TypeError, match=r"already has a function for apply\.$"):
        handler.apply(service.apply)


@pytest.mark.parametrize("name", ["apply", "delete", "delete_unknown"])
def test_a_function_that_takes_only_the_request_is_rejected(name: str) -> None:
    with pytest.raises(TypeError, match=f"^{name} must take the request and what find has returned"):
        getattr(NamedHandler(replace_on=["name"]), name)(lambda request: None)


def test_the_id_has_defaults_and_enums_and_each_function_gets_what_find_returned() -> None:
    class Tier(enum.Enum):
        GOLD = "gold/1"

    @dataclass
    class Topic:
        name: str
        tier: Tier = Tier.GOLD
        port: int = 80

    @dataclass(frozen=True)
    class FoundTopic(Found):
        arn: str

    things: dict[str, FoundTopic] = {}
    handler = NamedHandler(Topic, replace_on=["tier", "port", "name"])
    handler.find(lambda _: things.get("arn"))
    handler.apply(lambda request, _: things.update(arn=FoundTopic(mark=request.owner, arn="arn")))
    handler.delete(lambda _, found: things.__delitem__(found.arn))
    resource = LocalResource(handler)

    resource.create(name="a")
    assert resource.physical_resource_id == "gold%2F1/80/a"

    resource.delete()
    assert things == {}


@pytest.mark.parametrize(
    ("name", "reason"), [(None, "name must .* is None"), (["a"], "is list"), ("a~~b", "not contain")]
)
def test_an_invalid_name_fails_before_apply(service: Service, name: object, reason: str) -> None:
    with pytest.raises(DeploymentFailed, match=reason):
        service.declare(apply=fail).create(name=name)


def test_a_find_that_returns_only_the_mark_fails_the_first_create_and_its_fix_adopts(service: Service) -> None:
    with pytest.raises(
        DeploymentFailed, match=r'^"a" was not deleted\..* find must return Found\(mark=.*returned str\.'
    ):
        service.declare(find=lambda _: service.marks.get("a")).create(name="a")

    seen: list[object] = []
    service.declare(apply=lambda _, found: seen.append(found)).create(name="a")
    assert seen == [Found(mark=service.marks["a"])]


def test_a_mark_in_bytes_fails_the_first_create(service: Service) -> None:
    def find(_: object) -> Found | None:
        mark: Any = str(service.marks.get("a")).encode()
        return Found(mark=mark) if service.marks else None

    with pytest.raises(DeploymentFailed, match="find must return the mark as a str, but returned bytes"):
        service.declare(find=find).create(name="a")


def test_find_is_retried_while_it_is_denied(service: Service) -> None:
    denials = [type("AccessDenied", (Exception,), {})()]

    def find(request: Request[Any]) -> Found | None:
        if denials:
            raise denials.pop()
        return service.find(request)

    service.declare(find=find).create(name="a")

    assert list(service.marks) == ["a"]


def test_a_failed_replacement_names_the_authors_line_and_claims_no_deletion(service: Service) -> None:
    service.declare().create(name="a")
    resource = service.declare(apply=lambda request, _: fail() if request.properties["name"] == "b" else None)
    resource.create(name="a")

    with pytest.raises(DeploymentFailed, match=r"^ValueError: The size is rejected\. \(in fail, test_named\.py:\d+\)$"):
        resource.update(name="b")


def test_a_failure_before_the_mark_names_the_thing(service: Service) -> None:
    with pytest.raises(DeploymentFailed, match=r'^"a" now exists without a mark\..*The size is rejected'):
        service.declare(apply=lambda *_: fail(service.marks.update(a=None))).create(name="a")


@pytest.mark.parametrize(
    ("kind", "message"),
    [
        ("DuplicateObject", ""),
        ("ClientError", "An error occurred (ConditionalCheckFailedException)"),
        ("ResourceInUseException", ""),
        ("OperationalError", "Operation CREATE USER failed for 'a'@'%'"),
        ("HTTPError", "HTTP Error 412"),
    ],
)
def test_a_conflict_keeps_and_names_the_thing_of_a_second_delivery(service: Service, kind: str, message: str) -> None:
    def apply(request: Request[Any], found: Found | None) -> None:
        service.apply(request, found)
        raise type(kind, (Exception,), {})(message)

    with pytest.raises(DeploymentFailed, match=r'^"a" was not deleted, because this request may not have created it'):
        service.declare(apply=apply).create(name="a")
    assert list(service.marks) == ["a"]


@pytest.mark.parametrize("message", [*ERRORS["conflicts"], *ERRORS["otherErrors"]])
def test_a_failed_apply_keeps_the_new_thing_only_if_a_word_reports_a_conflict(service: Service, message: str) -> None:
    def apply(request: Request[Any], found: Found | None) -> None:
        service.apply(request, found)
        raise ValueError(message)

    with pytest.raises(DeploymentFailed):
        service.declare(apply=apply).create(name="a")
    assert ("a" in service.marks) == (message in ERRORS["conflicts"])


@pytest.mark.parametrize("is_adopted", [False, True])
def test_a_timeout_deletes_only_a_new_thing_even_with_delete_unknown(service: Service, is_adopted: bool) -> None:
    def apply(request: Request[Any], found: Found | None) -> None:
        service.apply(request, found)
        time.sleep(5)

    if is_adopted:
        service.declare().create(name="a")

    with pytest.raises(DeploymentFailed, match="Timed out"):
        service.declare(timeout=0.5, apply=apply, delete_unknown=service.delete).create(name="a")
    assert ("a" in service.marks) == is_adopted


def test_a_forgotten_mark_warns_and_the_reason_has_the_one_to_set(
    service: Service, caplog: pytest.LogCaptureFixture
) -> None:
    resource = service.declare(apply=lambda *_: service.marks.update(a=service.marks.get("a")))
    resource.create(name="a")
    assert caplog.messages == ['find does not show this resource\'s mark on "a". Store owner or short_owner in apply.']

    with pytest.raises(DeploymentFailed, match=r'^"a" has no ownership mark') as failure:
        resource.update(size=2)
    assert '"a" is gone or lacks its mark, so there is nothing to roll back.' in caplog.text
    service.marks["a"] = re.findall(r"set its mark to (\w+)\.", str(failure.value))[0]

    resource.update(size=2)
    resource.delete()
    assert service.marks == {}


def test_an_id_from_apply_is_ignored_with_a_warning(service: Service, caplog: pytest.LogCaptureFixture) -> None:
    resource = service.declare(apply=lambda *given: service.apply(*given) or Result(physical_resource_id="arn"))

    resource.create(name="a")
    resource.update(size=2)

    assert resource.physical_resource_id == "a"
    assert caplog.messages == ['apply returned the ID "arn", but the thing\'s ID is "a".'] * 2


def test_checkpoint_is_rejected_and_does_not_delete_an_adopted_thing(service: Service) -> None:
    service.declare().create(name="a")

    with pytest.raises(DeploymentFailed, match="Remove the call of checkpoint"):
        service.declare(apply=lambda request, _: request.checkpoint("a")).create(name="a")
    assert list(service.marks) == ["a"]


def test_a_pending_delete_unknown_is_polled_with_the_marks_of_its_thing(service: Service) -> None:
    service.declare().create(name="a")
    seen: list[str] = []
    resource = service.declare(
        delete_unknown=lambda *_: Result(pending=1), poll=lambda request: seen.append(request.short_owner)
    )
    resource.import_thing(UNKNOWN, name="a")

    resource.delete()

    assert seen == [service.marks["a"]]
