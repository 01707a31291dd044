"""Which missing outputs the log reports, and which are secret."""

from dataclasses import dataclass

import pytest
from custom_resource_kit import Handler, Result
from support import CONTEXT, an_event


@dataclass
class Endpoint:
    host: str
    port: int | None = None


@dataclass
class Outputs:
    endpoint: Endpoint
    replica: Endpoint | None = None
    note: str | None = None


def respond(outputs: object, names: str) -> None:
    handler = Handler()
    handler.apply(lambda request: Result(outputs=outputs))
    assert handler(an_event("Create", {"OutputNames": names}), CONTEXT)["Status"] == "SUCCESS"


def test_a_field_of_a_dataclass_that_is_none_causes_no_warning(caplog: pytest.LogCaptureFixture) -> None:
    respond(Outputs(Endpoint("db")), "endpoint.host,endpoint.port,note,replica.host")

    assert "declares the outputs" not in caplog.text


def test_a_field_of_a_model_that_is_none_causes_no_warning(caplog: pytest.LogCaptureFixture) -> None:
    pydantic = pytest.importorskip("pydantic", exc_type=ImportError)

    respond(pydantic.create_model("Outputs", note=(str | None, None))(), "note")

    assert "declares the outputs" not in caplog.text


@pytest.mark.parametrize(
    ("outputs", "name"),
    [
        (Outputs(Endpoint("db")), "url"),
        (Outputs(Endpoint("db")), "endpoint"),
        (Outputs(Endpoint("db")), "endpoint.url"),
        ({"note": None}, "note"),
        (None, "note"),
    ],
)
def test_any_other_missing_output_causes_one(caplog: pytest.LogCaptureFixture, outputs: object, name: str) -> None:
    respond(outputs, name)

    assert f"The stack declares the outputs {name}, but" in caplog.text


def test_an_output_with_the_secret_of_a_masked_model_is_masked() -> None:
    pydantic = pytest.importorskip("pydantic", exc_type=ImportError)
    login = pydantic.create_model("Login", password=(pydantic.SecretStr, ...))(password="maple-canal")
    handler = Handler()
    handler.apply(lambda request: Result(outputs={"dsn": f"u:{request.mask(login).password.get_secret_value()}"}))

    assert handler(an_event("Create", {}), CONTEXT)["NoEcho"] is True
