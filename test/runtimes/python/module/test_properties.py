"""How the properties of a request become the type that the handler declares."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, make_dataclass
from datetime import date
from typing import Annotated, Any, Literal, NewType, Optional

import pytest
from custom_resource_kit import Handler
from custom_resource_kit.testing import DeploymentFailed, LocalResource
from support import CONTEXT, an_event
from typing_extensions import NotRequired, TypedDict


class Engine(enum.Enum):
    FAISS = "faiss"


@dataclass
class Column:
    name: str
    is_key: bool = False


@dataclass(frozen=True, slots=True)
class Table:
    name: str
    size: int
    columns: list[Column] = field(default_factory=list)

    def __post_init__(self) -> None:
        if self.size < 1:
            raise ValueError("size must be positive")


class Settings(TypedDict):
    size: int
    engine: NotRequired[str]


def receive(kind: Any, **properties: object) -> Any:
    handler, seen = Handler(kind), []
    handler.apply(lambda request: seen.append(request.properties))
    LocalResource(handler).create(properties)
    return seen[0]


def receive_value(kind: object, value: object) -> Any:
    return receive(make_dataclass("Properties", [("value", kind)]), value=value).value


@pytest.mark.parametrize(
    ("kind", "given", "expected"),
    [
        (str, "007", "007"),
        (int, 8, 8),
        (int, "8", 8),
        (int, "5.0E8", 500_000_000),
        (float, 2, 2.0),
        (bool, "false", False),
        (int | str, "8", "8"),
        (str | int, 8, 8),
        (Optional[int], None, None),  # noqa: UP045
        (Literal[1, True], True, True),
        (Literal[80, 443], "443", 443),
        (Engine, "faiss", Engine.FAISS),
        (Annotated[int, "bytes"], "8", 8),
        (NewType("Port", int), "8", 8),
        (Sequence[int | None], ["1", None], [1, None]),
        (tuple[int, ...], [1, 2], (1, 2)),
        (Mapping[str, bool], {"a": "true"}, {"a": True}),
        (Any, {"a": [1, "1", False]}, {"a": [1, "1", False]}),
        (Column | Table, {"name": "a", "size": 1}, Table("a", 1)),
    ],
)
def test_a_value_gets_its_declared_type(kind: object, given: object, expected: object) -> None:
    assert repr(receive_value(kind, given)) == repr(expected)


@pytest.mark.parametrize(
    ("kind", "given", "issue"),
    [
        (int, "hunter2", "value must be a whole number, but is a string"),
        (int, 1.5, "must be a whole number"),
        (int, True, "must be a whole number"),
        (bool, "hunter2", "must be a boolean"),
        (str, 7, "must be a string"),
        (int | None, "hunter2", "must be a whole number"),
        (Engine, "hunter2", "must be one of 'faiss'"),
        (list[str], "hunter2", "must be a list"),
        (list[Column], [{"name": "a", "is_key": "hunter2"}], r"value\[0\].is_key must be a boolean"),
        (Column, {"title": "hunter2"}, r"value.name is missing \(the stack passes title\)"),
        (Table, {"name": "a", "size": 0}, "size must be positive"),
        (tuple[int, int], [1], "must be a list of 2 elements"),
    ],
)
def test_an_invalid_value_is_named_but_not_quoted(kind: object, given: object, issue: str) -> None:
    with pytest.raises(DeploymentFailed, match=issue) as failure:
        receive_value(kind, given)

    assert "hunter2" not in str(failure.value)


def test_a_typed_dict_may_omit_its_optional_keys() -> None:
    assert receive(Settings, size="8") == {"size": 8}
    with pytest.raises(DeploymentFailed, match="size is missing"):
        receive(Settings, engine="faiss")


@pytest.mark.parametrize("spelling", ["is_key", "isKey", "IsKey"])
def test_a_field_matches_the_spelling_of_other_languages(spelling: str) -> None:
    assert receive(Column, Name="a", **{spelling: True}) == Column("a", is_key=True)


def test_an_undeclared_property_is_logged(caplog: pytest.LogCaptureFixture) -> None:
    receive(Column, name="a", is_kye=True)

    assert "properties.is_kye" in caplog.text


@pytest.mark.parametrize(("sent", "size"), [({}, None), ({"size": "0"}, 0), ({"size": "large"}, "large")])
def test_a_delete_runs_with_properties_that_are_no_longer_valid(sent: dict[str, str], size: object) -> None:
    handler, seen = Handler(Table), []
    handler.delete(lambda request: seen.append(request.properties))

    response = handler(an_event("Delete", {"name": "a", **sent}, PhysicalResourceId="a"), CONTEXT)

    assert (response["Status"], seen[0].name, seen[0].size, seen[0].columns) == ("SUCCESS", "a", size, [])


def test_an_update_has_the_old_properties_and_the_changed_names() -> None:
    handler, seen = Handler(Column), []
    handler.apply(seen.append)
    resource = LocalResource(handler)
    resource.create(Column("a"))

    resource.update({"name": "b"})

    assert [(one.old_properties, one.changed) for one in seen] == [(None, ()), (Column("a"), ("name",))]


@pytest.mark.parametrize(("kind", "replace_on"), [(Column, ["title"]), (Column, "name"), (str, []), (Column("a"), [])])
def test_a_wrong_declaration_fails_at_import(kind: Any, replace_on: Any) -> None:
    with pytest.raises(TypeError):
        Handler(kind, replace_on=replace_on)


@pytest.mark.parametrize(
    ("hint", "path"), [(date | None, "value"), (dict[str, list[set[str]]], r"value\.\*\[0\]"), (bytes, "value")]
)
def test_a_type_that_only_pydantic_parses_fails_at_import(hint: object, path: str) -> None:
    with pytest.raises(TypeError, match=rf"^properties\.{path} is declared as .* or use a pydantic model"):
        Handler(make_dataclass("Properties", [("value", hint)]))


class Level(enum.Enum):
    HIGH = 2


@pytest.mark.parametrize(
    ("kind", "name", "key"),
    [
        (int, "404", 404),
        (Annotated[int, "status"], "-1", -1),
        (Engine, "faiss", Engine.FAISS),
        (Level, "2", Level.HIGH),
        *[(int, name, name) for name in ("default", "007", "1.0", "1e3", "-0", "true")],
        (Engine, "other", "other"),
        (float, "1.5", "1.5"),
    ],
)
def test_int_and_enum_keys_are_parsed_and_keep_the_fingerprint(kind: Any, name: str, key: object) -> None:
    def create(key_type: Any) -> tuple[list[object], str]:
        keys: list[object] = []
        handler = Handler(make_dataclass("Routes", [("targets", dict[key_type, str])]), replace_on=["targets"])
        handler.apply(lambda request: keys.extend(request.properties.targets))
        handler.delete(lambda _: None)
        return keys, handler(an_event("Create", {"targets": {name: "a"}}), CONTEXT)["PhysicalResourceId"]

    assert create(kind) == ([key], create(str)[1])
