"""Keeps a handler in a test from calling AWS with the shell's credentials. No function contains this file."""

from __future__ import annotations

import re
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

# A copy of the rule in local/shared/aws-hosts.ts.
_AWS_HOST = (
    r"^(?!.*\.lambda-url\.[a-z0-9-]+\.on\.aws$)"
    r".*\.(amazonaws\.(com|com\.cn|eu)|api\.amazonwebservices\.(com\.cn|eu)|(api|on)\.aws)$"
)
_AWS_PORTS = {"80", "443", "http", "https"}
_HOST_FIELD = re.compile(rb"[A-Z]+ \S+ HTTP/1\.1\r\n(?:[^\r\n]+\r\n)*?host: *([^\s:]+)(?::(\d+))?\r\n", re.IGNORECASE)

# The rejected hosts of each running call, by its thread. A handler's own threads would not inherit a context variable.
_guarded_calls: dict[int, list[str]] = {}


class _AwsCallRejected(BaseException):
    """It is not an `Exception`, which boto3 or the handler would retry."""


@contextmanager
def reject_aws_calls() -> Iterator[None]:
    _watch_connections()
    hosts = _guarded_calls[threading.get_ident()] = []
    try:
        yield
    except BaseException:
        # A task group wraps the rejection.
        if not hosts:
            raise
    finally:
        del _guarded_calls[threading.get_ident()]
    if hosts:
        raise RuntimeError(
            f"The handler tried to call AWS at {hosts[0]}. Mock its client, or set AWS_ENDPOINT_URL to an emulator. "
            "To use a real account with your shell's credentials, pass allow_aws_credentials=True."
        )


@cache
def _watch_connections() -> None:
    sys.addaudithook(_audit)


def _audit(event: str, args: tuple[Any, ...]) -> None:
    """https://docs.python.org/3/library/audit_events.html"""
    if event == "socket.getaddrinfo":
        host, port = args[:2]
    elif event == "socket.connect" and isinstance(args[1], tuple):
        host, port = args[1][:2]
    # Only the request shows the host behind a proxy, or of a connection that was opened before.
    elif event == "http.client.send" and isinstance(args[1], bytes) and (found := _HOST_FIELD.match(args[1])):
        host, port = found[1], int(found[2] or 443)
    else:
        return

    name = host.decode("latin-1") if isinstance(host, bytes) else str(host)
    if _guarded_calls and _is_aws_api(name, port):
        for hosts in list(_guarded_calls.values()):
            hosts.append(name)
        # A pool would wait forever for a thread that ends with a `BaseException`.
        raise (_AwsCallRejected if threading.get_ident() in _guarded_calls else RuntimeError)(
            f"{name} is a host of AWS."
        )


def _is_aws_api(host: str, port: object) -> bool:
    return str(port) in _AWS_PORTS and re.search(_AWS_HOST, host.lower().rstrip(".")) is not None
