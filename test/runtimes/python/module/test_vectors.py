"""The formats that the module shares with the TypeScript code. run.sh generates the vectors with vectors.ts."""

import contextlib
import json
import os
from pathlib import Path
from typing import Any

import pytest
from custom_resource_kit import Handler, Request, Result, _wire
from custom_resource_kit._denied import _may_be_allowed_later
from custom_resource_kit._event import parse_event, unwrap_request
from custom_resource_kit._failure import RequestError
from custom_resource_kit._response import flatten
from custom_resource_kit.testing import LocalResource
from support import CONTEXT, an_event

VECTORS = json.loads(Path(os.environ["VECTORS"]).read_text(encoding="utf-8"))

NAMED = json.loads((Path(__file__).parents[3] / "src/wire/named-formats.json").read_text(encoding="utf-8"))


def play_create(vector: dict[str, Any]) -> dict[str, Any]:
    handler, seen = Handler(replace_on=vector["replaceOn"]), {}

    @handler.apply
    def apply(request: Request[Any]) -> Result:
        seen.update(properties=request.properties, owner=request.owner, idempotencyToken=request.idempotency_token)
        seen.update(shortOwner=request.short_owner, owns=[request.owns(mark) for mark in VECTORS["marks"]])
        return Result(physical_resource_id=vector.get("id"))

    handler.delete(lambda _: None)
    physical_id = handler(vector["event"], CONTEXT)["PhysicalResourceId"]
    return {"physicalId": physical_id, **seen}


def test_a_create_has_the_same_properties_id_mark_and_token(monkeypatch: pytest.MonkeyPatch) -> None:
    # Nothing hangs here, and the timers would take most of the time.
    monkeypatch.setattr("custom_resource_kit._operation.interrupt_at", contextlib.nullcontext)
    assert len(VECTORS["creates"]) > 500
    for vector in VECTORS["creates"]:
        names = ("physicalId", "properties", "owner", "shortOwner", "owns", "idempotencyToken")
        expected = {name: vector[name] for name in names}

        # In Python, True equals 1. JSON tells them apart, and reading it as JavaScript does makes 1e20 equal 10**20.
        actual, wanted = (json.loads(json.dumps(one), parse_int=float) for one in (play_create(vector), expected))
        assert json.dumps(actual, sort_keys=True) == json.dumps(wanted, sort_keys=True), vector["event"]


def test_a_named_thing_has_the_same_id() -> None:
    assert [_wire.format_named_id(one["values"]) for one in NAMED["ids"]] == [one["id"] for one in NAMED["ids"]]


@pytest.mark.parametrize("vector", NAMED["marks"], ids=lambda vector: vector["id"])
def test_a_named_thing_has_the_same_marks(vector: dict[str, str]) -> None:
    plain = [NAMED["mark"], _wire.shorten_mark(NAMED["mark"])]
    bound = [_wire.bind_mark(mark, vector["id"]) for mark in plain]

    assert bound == [vector["owner"], vector["shortOwner"]]
    assert [_wire.is_plain_mark(mark, NAMED["mark"]) for mark in plain + bound] == [True, True, False, False]
    assert all(map(_wire.is_mark, plain + bound))


def test_a_comment_is_no_mark() -> None:
    assert not any(map(_wire.is_mark, NAMED["comments"]))


@pytest.mark.parametrize("vector", NAMED["outputNames"], ids=lambda vector: vector["sent"])
def test_output_names_have_the_same_declarations(vector: dict[str, Any]) -> None:
    sent = {"OutputNames": vector["sent"]}

    assert [*_wire.parse_output_names(sent)] == vector["outputs"]
    assert [*_wire.parse_output_names(sent, are_declarations=True)] == vector["declared"]
    assert _wire.parse_declared_id(sent) == vector.get("id")


def test_the_constants_are_the_same() -> None:
    constants = VECTORS["constants"] | NAMED["constants"]

    assert {name: getattr(_wire, name) for name in constants} == constants


def test_numbers_are_written_as_javascript_does() -> None:
    assert [_wire.stringify_scalar(float(number)) for number in VECTORS["numbers"]] == VECTORS["numbers"]


def test_physical_ids_are_parsed_alike() -> None:
    for vector in VECTORS["ids"]:
        assert _wire.split_physical_id(vector["physicalId"]) == (vector["id"], vector.get("fingerprint"))
        assert _wire.parse_placeholder_id(vector["physicalId"], *VECTORS["address"]) == vector.get("placeholder")


def test_outputs_are_flattened_or_rejected_alike() -> None:
    for given, data in VECTORS["outputs"]:
        if data is None:
            with pytest.raises(RequestError):
                flatten(given)
        else:
            assert flatten(given) == data


def test_a_request_expires_at_the_same_time() -> None:
    for vector in VECTORS["expiries"]:
        assert parse_event(unwrap_request(vector["event"]), None).expires_at * 1000 == vector["endsAt"]


def test_the_last_catch_has_the_same_reason() -> None:
    assert Handler()(an_event("Create", {}), None)["Reason"] in VECTORS["lastResponse"]["Reason"]


def test_the_same_properties_are_secret() -> None:
    for request, secrets in VECTORS["secrets"]:
        assert parse_event(an_event("Create", {}) | request, None).secret_properties == secrets


def test_the_same_errors_are_retried() -> None:
    for vector in VECTORS["errors"]:
        error = type("ClientError", (Exception,), {"response": {"Error": {"Code": vector["name"]}}})(vector["message"])

        assert _may_be_allowed_later(error) == vector["isRetried"], vector


@pytest.mark.parametrize("vector", VECTORS["returnedIds"], ids=lambda vector: vector["rule"])
def test_the_id_from_update_is_kept_or_taken_alike(vector: dict[str, Any]) -> None:
    (old_id, new_id), handler = vector["ids"], Handler()
    handler.create(lambda _: None)
    handler.update(lambda _: Result(physical_resource_id=new_id))
    resource = LocalResource(handler)
    resource.import_thing(old_id, vector["before"])

    resource.update(**vector["change"])

    assert resource.physical_resource_id == (old_id if vector["action"] == "keep" else new_id)


@pytest.mark.parametrize("row", VECTORS["secretOutputs"])
def test_the_same_outputs_are_secret(row: dict[str, Any]) -> None:
    handler = Handler()

    @handler.apply
    def apply(request: Request[Any]) -> Result:
        request.mask(row.get("masked"))
        return Result(outputs=row["outputs"])

    assert handler(an_event("Create", {}), CONTEXT)["NoEcho"] is row["isSecret"]
