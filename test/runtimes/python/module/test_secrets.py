"""Random passwords in each supported quoting, and the errors of threads."""

import json
import os
import random
import string
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from urllib.parse import quote, quote_plus

import pytest
from custom_resource_kit import Handler, Request
from custom_resource_kit._secrets import _mask_credentials, list_secret_strings, mask_secrets, register_secret
from custom_resource_kit.testing import DeploymentFailed, LocalResource
from pymysql.converters import escape_string

MARK = "k7Qm"  # Each password begins and ends with this, which no quoting changes.
CHARACTERS = string.ascii_letters + string.punctuation + "'\"\\%\té " * 4


def assert_masked(write: Callable[[str], str]) -> None:
    generator = random.Random(1)
    for _ in range(40):
        password = MARK + "".join(generator.choices(CHARACTERS, k=generator.randrange(25))) + MARK
        register_secret(password)

        statement = write(password)
        printed = [
            statement,
            json.dumps(statement),
            repr(statement),
            repr(f'"a" {statement}'),
            repr(statement.encode()),
            # A reply that holds a string of JSON.
            repr({"SecretString": json.dumps(statement)}),
            repr({"SecretString": json.dumps(statement, ensure_ascii=False)}),
            json.dumps({"SecretString": json.dumps(statement)}),
        ]

        assert MARK not in mask_secrets("\n".join(printed)), password


@pytest.mark.parametrize("write", [str, quote, quote_plus, escape_string])
def test_a_password_is_masked_in_urls_and_in_the_literals_of_pymysql(write: Callable[[str], str]) -> None:
    assert_masked(write)


@pytest.mark.parametrize("driver", ["postgresql+psycopg", "postgresql+asyncpg", "mysql+pymysql", "sqlite", "mssql"])
def test_a_password_is_masked_in_the_literals_of_sqlalchemy(driver: str) -> None:
    sqlalchemy = pytest.importorskip("sqlalchemy")
    dialect = sqlalchemy.make_url(f"{driver}://").get_dialect()()

    def write(password: str) -> str:
        statement = sqlalchemy.text("create user ann password :password").bindparams(password=password)
        return str(statement.compile(dialect=dialect, compile_kwargs={"literal_binds": True}))

    assert_masked(write)


@pytest.mark.parametrize("middle", ["=:", "=:a'", "%:name%", "\\:", "!:one:"])
def test_a_password_that_sqlalchemy_takes_apart_is_masked(middle: str) -> None:
    sqlalchemy = pytest.importorskip("sqlalchemy")
    mark = "Z" + middle.encode().hex()  # The pieces of an earlier password are still registered.
    password = f"{mark}{middle}{mark}-"
    register_secret(password)
    literal = password.replace("'", "''")

    engine = sqlalchemy.create_engine("sqlite://", poolclass=sqlalchemy.NullPool)
    with engine.connect() as connection, pytest.raises(sqlalchemy.exc.StatementError, match=mark) as caught:
        connection.execute(sqlalchemy.text(f"create user ann password '{literal}'"))

    assert mark not in mask_secrets(str(caught.value))


@pytest.mark.parametrize(
    ("excerpt", "shown"),
    [
        ("CREATE USER my-app WITH PASSWORD 'LaVaJjp9g8XuMbaN5fLM4wRd2x...", "***"),
        ("...p9g8XuMbaN5fLM4wRd2xVb9TzL' VALID FOREVER", "***"),
        ("CREATE SUBSCRIPTION my-app CONNECTION 'postgres://a:e%40lm-7...", "***"),
        ("CREATE TABLE my-app (...", "CREATE TABLE my-app (..."),
    ],
)
def test_a_statement_that_libpq_has_cut_inside_a_password_is_masked(excerpt: str, shown: str) -> None:
    register_secret(["LaVaJjp9g8XuMbaN5fLM4wRd2xVb9TzL", "e@lm-7310"])

    assert mask_secrets(f"syntax error\nLINE 1: {excerpt}\n   ^") == f"syntax error\nLINE 1: {shown}\n   ^"
    assert mask_secrets(repr(f"LINE 1: {excerpt}\n ^\nHINT: none"))[1:-1] == rf"LINE 1: {shown}\n ^\nHINT: none"


def test_masking_a_cut_statement_keeps_the_other_errors_of_a_list() -> None:
    register_secret("LaVaJjp9g8XuMbaN5fLM4wRd2xVb9TzL")
    whole = "no such function\nLINE 1: SELECT nofn(1)\n ^\nHINT: add casts"
    cut = "syntax error\nLINE 1: CREATE USER my-app PASSWORD $$LaVaJjp9g8XuMbaN5f...\n ^"

    assert mask_secrets(repr([whole, cut, whole])) == repr([whole, "syntax error\nLINE 1: ***\n ^", whole])
    assert mask_secrets(f"{whole} {cut} {whole}".replace("\n", " ")).count("HINT: add casts") == 2


@pytest.mark.parametrize(
    "message",
    [
        "syntax error LINE 1: CREATE USER my-app PASSWORD 'TDt0MJOk...   ^",
        "LINE 1: SELECT nofn(1)   ^; syntax error LINE 1: ...WITH PASSWORD = 'TDt0MJOk...   ^",
        "LINE 1: CREATE USER my-app PASSWORD 'TDt0MJOk\\n^oa...\n   ^",
    ],
    ids=["on one line", "after another error", "with a password that looks like the caret's line"],
)
def test_a_cut_statement_is_masked(message: str) -> None:
    register_secret(r"TDt0MJOk\n^oaW5cYe8R")

    assert "TDt0" not in mask_secrets(message)


def test_the_keywords_in_a_secret_of_json_stay_readable() -> None:
    register_secret('{"password":"Hq3vNw8s","ssl":true,"ca":null}')

    assert mask_secrets("null value, true, Hq3vNw8s") == "null value, true, ***"


def test_the_error_of_a_future_is_masked(caplog: pytest.LogCaptureFixture) -> None:
    handler = Handler()

    @handler.apply
    def apply(request: Request[Any]) -> None:
        with ThreadPoolExecutor() as pool:
            pool.submit(int, request.mask("in-a-" + MARK)).result()

    with pytest.raises(DeploymentFailed, match=r"invalid literal .*'\*{3}'"):
        LocalResource(handler).create({})

    assert "invalid literal" in caplog.text
    assert MARK not in caplog.text


@dataclass
class Login:
    password: str = field(repr=False)
    parent: object = None


class Address(NamedTuple):
    engine: str
    password: str


@pytest.mark.parametrize(
    ("secret", "line", "shown"),
    [
        ("elm-1", "a elm-1", "a ***"),
        ("mysql://bob:elm%402@db/shop", "bob elm@2 shop", "bob *** shop"),
        (r"host=db password='elm \'3' user=bob", "bob elm '3", "bob ***"),
        ("user=bob password=el;m-8 host=db", "el;m-8", "***"),
        ("Uid=bob;Pwd={elm;9};Server=db", "elm;9", "***"),
        ("jdbc:mysql://db?password=elm-0&user=bob", "elm-0", "***"),
        (["012345", "4714"], "%22012345%22%204714", "%22***%22%20***"),
        (["elm-horse7", "4715", "7-elm"], "elm-horse74715 47157-elm", "****** ******"),
        (4713, '{"a": [1, 4713], "b": "x: 4713"}', '{"a": [1, "***"], "b": "x: ***"}'),
        ('{\n  "port":5439,\n  "ssl":true\n}', '{"ms": 5439, "a": true}', '{"ms": 5439, "a": true}'),
        ({"engine": "postgres"}, "LINE 1: ...FROM posts", "LINE 1: ...FROM posts"),
        ("walnut-ferry", '{"a": "LINE 1: ...\\"x\\" waln...", "b": 1}', '{"a": "LINE 1: ***", "b": 1}'),
        ({"token_type": "Bearer", "keyVersion": 2027}, "Bearer 2027", "Bearer 2027"),
        ("BEGIN\nMIIEvQIBADANBgkqhkiG9w0\nEND", "MIIEvQIBADANBgkqhkiG9w0", "***"),
        ({"db": Login("elm-4")}, "elm-4", "***"),
        (Address("mariadb", "elm-5"), "mariadb elm-5", "mariadb ***"),
        ({"github": "walnut-ferry-7310"}, "walnut-ferry-7310", "***"),
        ({"engine": "aurora", "port": 5439, "useKey": "false"}, "aurora 5439 false", "aurora 5439 false"),
        (4711, '{"pin": 4711, "at": 1747110, "ms": 0.4711}', '{"pin": "***", "at": 1747110, "ms": 0.4711}'),
        ('{"user": "bob"}', '{"login": {"user": "bob"}}', '{"login": "***"}'),
    ],
)
def test_other_loggers_lose_only_credentials(
    secret: object, line: str, shown: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("custom_resource_kit._secrets._forms", {})
    register_secret(secret)

    assert _mask_credentials(line) == shown


def test_every_pin_in_a_line_of_megabytes_is_masked_and_the_line_stays_json() -> None:
    """With a pass over the line for each match, this would take many minutes."""
    pin, masked = (json.dumps([{"name": f"user{n}", "pin": value} for n in range(50_000)]) for value in (482913, "***"))
    register_secret(482913)

    assert (_mask_credentials(pin) == masked) is True


def test_of_two_secrets_that_overlap_no_part_remains() -> None:
    register_secret(["walnut-fer", "ferry-7310"])

    assert mask_secrets("<walnut-ferry-7310> ferry-7310ferry-7310") == "<***> ******"


def test_a_secret_may_contain_itself_and_a_client() -> None:
    class Client:
        def get_secret_value(self, **arguments: object) -> None:
            raise AssertionError("The client was called.")

    login = Login("elm-6")
    login.parent = [login, Client()]
    register_secret(login)

    assert mask_secrets("elm-6") == "***"


def test_a_formatter_may_return_a_dict() -> None:
    code = """
import logging
from custom_resource_kit._secrets import register_secret
register_secret("elm-7")
handler = logging.Handler()
handler.formatter = type("Formatter", (), {"format": lambda _self, _record: {"sent": 1}})()
print(handler.format(logging.makeLogRecord({})), "elm-7")
"""
    environment = {**os.environ, "AWS_LAMBDA_RUNTIME_API": "unused"}

    assert subprocess.check_output([sys.executable, "-c", code], env=environment, text=True) == "{'sent': 1} ***\n"


def test_the_password_of_a_dataclass_with_slots_makes_an_output_secret() -> None:
    @dataclass(slots=True)
    class Account:
        host: str
        password: str

    assert list_secret_strings(Account("example", "elm-9")) == ["elm-9"]
