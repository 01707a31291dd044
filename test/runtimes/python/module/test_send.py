"""The secret outputs of a poll bypass Step Functions."""

import json
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace
from typing import Any

import pytest
from custom_resource_kit import Handler, Result
from custom_resource_kit._deadline import interrupt_at
from support import CONTEXT, STACK_ID, an_event

SECRET = Result(outputs={"password": "walnut-férry"})


@pytest.fixture
def s3() -> Iterator[SimpleNamespace]:
    """Replies with the `statuses`, and then with 200."""
    state = SimpleNamespace(statuses=[], puts=[])

    class Receiver(BaseHTTPRequestHandler):
        def do_PUT(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            state.puts.append((self.path, self.headers["Content-Type"], body))
            self.send_response(state.statuses.pop(0) if state.statuses else 200)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Receiver) as server:
        state.url = f"http://127.0.0.1:{server.server_port}/a%7Cb?Signature=top-secret"
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield state
        server.shutdown()


def poll(url: str, result: Result, context: object = CONTEXT, *, may_respond: bool = True) -> dict[str, Any]:
    handler = Handler()
    handler.apply(lambda request: None)
    handler.poll(lambda request: result)
    work = {"PhysicalResourceId": "db-1", "Pending": 1, "Existed": False} | (
        {"MayRespond": True} if may_respond else {}
    )
    request = an_event("Create", {}, ResponseURL=url, RequestId="1")
    return handler({"RequestType": "Poll", "Poll": work, "Request": request}, context)


@pytest.mark.parametrize("statuses", [[], [503]])
def test_a_poll_sends_its_secret_outputs_and_returns_none_of_them(s3: SimpleNamespace, statuses: list[int]) -> None:
    s3.statuses += statuses

    assert poll(s3.url, SECRET) == {"answered": True}

    ids = {"RequestId": "1", "StackId": STACK_ID, "LogicalResourceId": "Thing", "PhysicalResourceId": "db-1"}
    body = {"Status": "SUCCESS", "NoEcho": True, "Data": SECRET.outputs, **ids}
    assert s3.puts == [("/a%7Cb?Signature=top-secret", "", body)] * (len(statuses) + 1)


@pytest.mark.parametrize(
    ("result", "may_respond"),
    [(Result(outputs={"host": "db.example"}), True), (Result(no_echo=True), True), (SECRET, False)],
)
def test_any_other_response_is_returned(s3: SimpleNamespace, result: Result, may_respond: bool) -> None:
    assert poll(s3.url, result, may_respond=may_respond)["Status"] == "SUCCESS"
    assert s3.puts == []


def test_without_a_reply_from_s3_the_response_is_returned_in_time(
    caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    context = SimpleNamespace(get_remaining_time_in_millis=lambda: 60_000)
    limits = []

    def interrupt_soon(deadline: float) -> AbstractContextManager[None]:
        limits.append(deadline - time.time())
        return interrupt_at(time.time() + 0.1)

    monkeypatch.setattr("custom_resource_kit._send.interrupt_at", interrupt_soon)
    monkeypatch.setattr("custom_resource_kit._send._BUDGET_SECONDS", 600)

    with socket.create_server(("127.0.0.1", 0)) as silent:
        response = poll(f"http://127.0.0.1:{silent.getsockname()[1]}/key?Signature=top-secret", SECRET, context)

    assert response["Data"] == SECRET.outputs
    assert max(limits) <= 30
    assert "so Step Functions stores them" in caplog.text
    assert "top-secret" not in caplog.text
