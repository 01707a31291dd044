"""The handler of a Python job that has a database. index.ts is its twin, and gives the reasons for each step."""

from __future__ import annotations

import importlib
import json
import os
import socket
import time
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar
from urllib.parse import quote

from custom_resource_kit._secrets import mask_secrets, register_secret

T = TypeVar("T")

_ATTEMPT_SECONDS = 10
_PAUSE_SECONDS = 1
_RESERVE_SECONDS = 2
_SECRET_WAIT_SECONDS = 90
_DATABASE_WAIT_SECONDS = 300
_SSL_REQUEST = bytes.fromhex("0000000804d2162f")
_LOCAL_ADVICE = "In a local deployment, pass --env DATABASE_URL=postgresql://…"
_IS_URL_GIVEN = bool(os.environ.get("DATABASE_URL"))


def handler(event: object, context: Any) -> object:
    if _IS_URL_GIVEN:
        return _call_handler(event, context)
    deadline = time.monotonic() + context.get_remaining_time_in_millis() / 1000
    host, port = _read_address()
    _wait_for_database(host, port, deadline)
    username, password, dbname = _read_credentials(os.environ["CUSTOM_RESOURCE_KIT_DB_SECRET"], deadline)
    register_secret(password)
    # AWS does not document where its Python runtimes keep the certificates of RDS, so the server cannot be verified.
    # The mode is not in the URL, because SQLAlchemy would pass it to asyncpg, which rejects it there.
    os.environ.setdefault("PGSSLMODE", "require")
    login = f"{quote(username, safe='')}:{quote(password, safe='')}"
    name = _encode_name(_choose_name(dbname))
    os.environ["DATABASE_URL"] = f"postgresql://{login}@{host}:{port}/{name}"
    try:
        return _call_handler(event, context)
    except Exception as error:
        # Lambda logs the message, and Alembic quotes a URL that it cannot interpolate.
        whole = "".join(traceback.format_exception(error))
        if mask_secrets(whole) == whole:
            raise
        masked = type(type(error).__name__, (Exception,), {})(mask_secrets(str(error)))
        raise masked.with_traceback(error.__traceback__) from None


def _encode_name(name: str) -> str:
    if name not in (".", "..") and not set(name) & set("/?#"):
        return quote(name, safe="$")
    raise RuntimeError(
        f'The database\'s name "{name}" cannot be in DATABASE_URL, because some drivers would read another name. '
        "Rename the database, or replace the option database with connects_to and secret_arns."
    )


def _choose_name(dbname: object) -> str:
    given = os.environ.get("CUSTOM_RESOURCE_KIT_DB_NAME")
    name = given or "postgres"
    if dbname in (None, "", name) or json.loads(Path(__file__).with_suffix(".json").read_bytes())["isNameGiven"]:
        return name
    named = "none" if given is None else f'"{given}"'
    raise RuntimeError(
        f'The secret names the database "{dbname}", but the stack names {named}. Pass database_name to JobDatabase. '
        f'If the stack is being deleted, set the secret\'s dbname to "{name}" instead.'
    )


def _call_handler(event: object, context: object) -> object:
    module, _, name = os.environ["CUSTOM_RESOURCE_KIT_HANDLER"].rpartition(".")
    return getattr(importlib.import_module(module), name)(event, context)


def _read_address() -> tuple[str, int]:
    host, port = os.environ["CUSTOM_RESOURCE_KIT_DB_HOST"], os.environ["CUSTOM_RESOURCE_KIT_DB_PORT"]
    if port.isdecimal():
        return host, int(port)
    raise RuntimeError(f'The database\'s port is "{port}". {_LOCAL_ADVICE}')


def _read_credentials(secret_id: str, deadline: float) -> tuple[str, str, object]:
    # The Lambda runtime provides these, and a local run with DATABASE_URL does not need them.
    boto3, config, errors = map(importlib.import_module, ("boto3", "botocore.config", "botocore.exceptions"))
    unreachable = (errors.ConnectionError, errors.HTTPClientError)

    def fetch(seconds: float) -> Any:
        limits = config.Config(connect_timeout=seconds, read_timeout=seconds, retries={"total_max_attempts": 1})
        return boto3.client("secretsmanager", config=limits).get_secret_value(SecretId=secret_id)

    def should_retry(error: Exception) -> bool:
        if not isinstance(error, errors.ClientError):
            return isinstance(error, unreachable)
        code, status = error.response["Error"]["Code"], error.response["ResponseMetadata"]["HTTPStatusCode"]
        may_be_allowed_later = code == "AccessDeniedException" and "explicit deny" not in str(error)
        return bool(may_be_allowed_later or code == "ThrottlingException" or status >= 500)

    try:
        response = _keep_trying(fetch, _SECRET_WAIT_SECONDS, deadline, should_retry)
    except Exception as error:
        advice = "Secrets Manager did not respond. The job needs a NAT gateway, or an endpoint for that service."
        problem = advice if isinstance(error, unreachable) else error
        raise RuntimeError(f"Cannot read the database's secret {secret_id}: {problem}") from error
    try:
        secret = json.loads(response.get("SecretString", ""))
    except ValueError:
        secret = None
    match secret:
        case {"username": str(username), "password": str(password)} if username and password:
            return username, password, secret.get("dbname")
    raise RuntimeError(
        f'The database\'s secret {secret_id} must be JSON with "username" and "password". Add them to it.'
    )


def _wait_for_database(host: str, port: int, deadline: float) -> None:
    def probe(seconds: float) -> None:
        with socket.create_connection((host, port), seconds) as connection:
            connection.sendall(_SSL_REQUEST)
            response = connection.recv(2)
        if not response or response.startswith(b"E"):
            raise ConnectionError("it closed the connection")
        if response not in (b"S", b"N"):
            raise RuntimeError("it is not PostgreSQL")

    try:
        _keep_trying(probe, _DATABASE_WAIT_SECONDS, deadline, lambda error: isinstance(error, OSError))
    except Exception as error:
        raise RuntimeError(
            f"Cannot connect to the database at {host}:{port} ({error}). Check that it is running, and that the job's "
            f"subnets and security groups can reach it. {_LOCAL_ADVICE}"
        ) from error


def _keep_trying(
    attempt: Callable[[float], T], longest_seconds: float, deadline: float, should_retry: Callable[[Exception], bool]
) -> T:
    end = min(time.monotonic() + longest_seconds, deadline - _RESERVE_SECONDS)
    while True:
        try:
            return attempt(max(_PAUSE_SECONDS, min(_ATTEMPT_SECONDS, end - time.monotonic())))
        except Exception as error:
            if not should_retry(error) or time.monotonic() + _PAUSE_SECONDS >= end:
                raise
        time.sleep(_PAUSE_SECONDS)
