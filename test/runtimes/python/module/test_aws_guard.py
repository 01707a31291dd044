"""A server on the loopback interface stands in for AWS: the tests add it to the rule for hosts."""

import socket
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from multiprocessing.pool import ThreadPool
from threading import Thread

import pytest
from custom_resource_kit import Handler, _aws_guard
from custom_resource_kit.testing import LocalResource

HOST = "127.0.0.1"
REJECTED = r"tried to call AWS at 127\.0\.0\.1\..*allow_aws_credentials=True"


class Server(ThreadingHTTPServer):
    requests = 0


class Responder(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        self.server.requests += 1
        self.send_response_only(204)
        self.end_headers()


def serve() -> Iterator[Server]:
    with Server((HOST, 0), Responder) as server:
        Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.shutdown()


@pytest.fixture
def other() -> Iterator[Server]:
    yield from serve()


@pytest.fixture
def aws(monkeypatch: pytest.MonkeyPatch) -> Iterator[Server]:
    for server in serve():
        monkeypatch.setattr(_aws_guard, "_AWS_HOST", rf"{_aws_guard._AWS_HOST}|^127\.0\.0\.1$")
        monkeypatch.setattr(_aws_guard, "_AWS_PORTS", {*_aws_guard._AWS_PORTS, str(server.server_port)})
        yield server


def calling(call: Callable[[], object], allow: bool = False) -> LocalResource:
    def apply(_request: object) -> None:
        call()

    handler = Handler(dict)
    handler.apply(apply)
    return LocalResource(handler, allow_aws_credentials=allow)


def send(connection: HTTPConnection, **headers: str) -> None:
    connection.request("GET", "/", headers=headers)
    connection.getresponse().read()


def get(server: Server, **headers: str) -> None:
    with closing(HTTPConnection(HOST, server.server_port)) as connection:
        send(connection, **headers)


def connect(server: Server) -> None:
    with socket.socket() as client:
        client.connect((HOST, server.server_port))


def get_in_thread(server: Server) -> None:
    with ThreadPoolExecutor() as pool:
        pool.submit(get, server)


def get_in_pool(server: Server) -> None:
    with ThreadPool(1) as pool:
        pool.map(get, [server])


def retry(server: Server) -> None:
    while True:
        with suppress(Exception):
            return get(server)


def hide(server: Server) -> None:
    with suppress(BaseException):
        get(server)


@pytest.mark.parametrize(
    ("host", "port", "is_api"),
    [
        ("s3.us-east-1.amazonaws.com", 443, True),
        ("STS.AMAZONAWS.COM.", "https", True),
        ("lambda.us-east-1.api.aws", 80, True),
        ("example.lambda-url.us-east-1.on.aws", 443, False),
        ("db.us-east-1.rds.amazonaws.com", 5432, False),
        ("s3.amazonaws.com.example", 443, False),
    ],
)
def test_the_rule_for_hosts(host: str, port: object, is_api: bool) -> None:
    assert _aws_guard._is_aws_api(host, port) is is_api


@pytest.mark.parametrize("call", [get, connect, get_in_thread, get_in_pool, retry, hide])
def test_a_call_to_aws_fails_the_test(aws: Server, call: Callable[[Server], None]) -> None:
    with pytest.raises(RuntimeError, match=REJECTED):
        calling(lambda: call(aws)).create()

    get(aws)
    assert aws.requests == 1


def test_a_handler_cannot_use_the_connection_of_the_test(aws: Server) -> None:
    with closing(HTTPConnection(HOST, aws.server_port)) as connection:
        send(connection)
        with pytest.raises(RuntimeError, match=REJECTED):
            calling(lambda: send(connection)).create()

    assert aws.requests == 1


def test_a_handler_cannot_reach_aws_through_a_proxy(aws: Server, other: Server) -> None:
    with pytest.raises(RuntimeError, match=REJECTED):
        calling(lambda: get(other, Host=f"{HOST}:{aws.server_port}")).create()

    assert other.requests == 0


def test_a_handler_reaches_other_servers_and_with_permission_aws(aws: Server, other: Server) -> None:
    calling(lambda: get(other)).create()
    calling(lambda: get(aws), allow=True).create()

    assert (other.requests, aws.requests) == (1, 1)
