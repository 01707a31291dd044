"""What `LocalResource` sends for the arguments of `define_construct`, without aws-cdk-lib."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest
from custom_resource_kit import Handler
from custom_resource_kit.testing import LocalResource


def a_resource(sent: list[Any]) -> LocalResource:
    handler = Handler(dict)
    handler.apply(lambda request: sent.append(request.properties))
    return LocalResource(handler)


@dataclass
class Window:
    day: date
    note: str | None = None


@pytest.mark.parametrize(
    ("value", "spelled"),
    [
        (datetime(2027, 1, 3, tzinfo=timezone.utc), "2027-01-03T00:00:00+00:00"),
        (timedelta(minutes=1), 60),
        (UUID(int=1), "00000000-0000-0000-0000-000000000001"),
        (Decimal("1.50"), "1.50"),
        ({"b", "a", 1}, [1, "a", "b"]),
        ({"first": (Window(date(2027, 1, 3)),)}, {"first": [{"day": "2027-01-03"}]}),
    ],
)
def test_a_value_is_sent_as_a_template_has_it_so_its_spelling_is_no_change(value: object, spelled: object) -> None:
    sent: list[Any] = []
    resource = a_resource(sent)

    resource.create(value=value)
    resource.update(value=spelled)

    assert sent == [{"value": spelled}]


def test_none_stays_in_a_list_and_removes_a_property() -> None:
    sent: list[Any] = []
    resource = a_resource(sent)

    resource.create(ports=[1, None], name="a")
    resource.update(name=None)

    assert sent == [{"ports": [1, None], "name": "a"}, {"ports": [1, None]}]


def test_a_value_without_a_spelling_is_rejected() -> None:
    with pytest.raises(TypeError, match=r"properties\.files\[0\] is a \w*Path, which a template cannot contain"):
        a_resource([]).create(files={Path("a")})


def test_a_nested_model_has_its_aliases_and_extras_and_a_model_of_all_properties_its_own_json() -> None:
    pytest.importorskip("pydantic_core", exc_type=ImportError)
    from pydantic import BaseModel, Field, HttpUrl, RootModel

    class Hook(BaseModel, extra="allow"):
        url: HttpUrl = Field(alias="target")
        timeout: timedelta = timedelta(seconds=30)

    sent: list[Any] = []
    hook = Hook(target="https://acme.example", note="a")

    a_resource(sent).create(hooks=RootModel[list[Hook]]([hook]))
    a_resource(sent).create(hook)

    assert sent == [
        {"hooks": [{"target": "https://acme.example/", "timeout": 30, "note": "a"}]},
        {"target": "https://acme.example/", "timeout": "PT30S", "note": "a"},
    ]
