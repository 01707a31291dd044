"""Builds the handler of a design, as test/lifecycles/named/handlers.ts does.

A line of its input is an invocation, or the reply to a call of the service. Other invocations may come before that
reply, for example while CloudFormation rolls back a request that it has cancelled.
"""

import io
import json
import logging
import math
import sys
import time
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any

from custom_resource_kit import Found, Handler, NamedHandler, ReadResult, Request, Result, _named_confirm

# The real stdout carries the messages to the test, so the module's own lines go elsewhere.
sys.stdout = io.StringIO()

CONTEXT = SimpleNamespace(get_remaining_time_in_millis=lambda: 60_000)


def send(**message: object) -> None:
    print(json.dumps(message), file=sys.__stdout__, flush=True)


@dataclass
class Clock:
    """Follows test/lifecycles/named/clock.ts, which each invocation reports."""

    now_ms: int = 0

    def sleep(self, seconds: float) -> None:
        ms = math.ceil(seconds * 1000)
        self.now_ms += ms
        send(sleepMs=ms)


@dataclass
class Methods:
    design: dict[str, Any]

    def call(self, action: str, request: Request[Any], value: str = "") -> Any:
        properties = request.properties
        send(call={"action": action, "zone": properties["zone"], "name": properties["name"], "value": value})
        return serve()

    def choose_mark(self, request: Request[Any]) -> str:
        if not self.design["hasMark"]:
            return ""
        return request.short_owner if self.design.get("hasShortMark") else request.owner

    def marks_last(self) -> bool:
        return all(self.design.get(name) for name in ("hasMark", "polls", "marksInPoll"))

    def report_start(self) -> Result:
        return Result(pending="working" if self.design.get("polls") else None)

    def find(self, request: Request[Any]) -> Found | None:
        mark = self.call("find", request)
        return None if mark is None else Found(mark=mark)

    def apply(self, request: Request[Any], found: Found | None) -> Result:
        if found is None:
            action = "put" if self.design["overwrites"] else "create"
            self.call(action, request, "" if self.design.get("marksLater") else self.choose_mark(request))
        return self.configure(request)

    def configure(self, request: Request[Any]) -> Result:
        if self.design["hasMark"] and not self.marks_last():
            self.call("mark", request, self.choose_mark(request))
        self.call("resize", request, request.properties["size"])
        return self.report_start()

    def delete(self, request: Request[Any], _found: Found) -> Result:
        self.call("delete", request)
        return self.report_start()

    def poll(self, request: Request[Any]) -> Result:
        if not self.call("poll", request, request.request_type):
            return self.report_start()
        if self.marks_last() and request.request_type != "Delete":
            self.call("mark", request, self.choose_mark(request))
        return Result()


def build_named(design: dict[str, Any]) -> NamedHandler[Any]:
    handler, methods = NamedHandler(replace_on=design["replaceOn"], has_mark=design["hasMark"]), Methods(design)
    for name in ("find", "apply", "delete", "poll"):
        getattr(handler, name)(getattr(methods, name))
    if design.get("deletesUnknown"):
        handler.delete_unknown(methods.delete)
    return handler


def build_hand_written(design: dict[str, Any]) -> Handler[Any]:
    handler, methods = Handler(replace_on=design["replaceOn"]), Methods(design | {"hasMark": True, "polls": False})

    @handler.apply
    def apply(request: Request[Any]) -> Result:
        thing_id = request.properties["name"] if design["handWrittenId"] == "name" else request.physical_resource_id
        found = methods.find(request)
        if found and not request.owns(found.mark):
            raise ValueError("The name is taken.")
        if not found:
            methods.call("create", request, methods.choose_mark(request))
            request.checkpoint(thing_id)
        methods.configure(request)
        return Result(physical_resource_id=thing_id)

    @handler.read
    def read(request: Request[Any]) -> ReadResult | None:
        found = methods.find(request)
        return ReadResult() if request.owns(found and found.mark) else None

    @handler.delete
    def delete(request: Request[Any]) -> None:
        if read(request):
            methods.call("delete", request)

    return handler


clock = Clock()
processes: dict[int, Handler[Any] | NamedHandler[Any]] = {}


def serve() -> Any:
    """Handles invocations until a reply comes."""
    while line := sys.stdin.readline():
        message = json.loads(line)
        if "error" in message:
            raise OSError(message["error"])
        if "reply" in message:
            return message["reply"]

        clock.now_ms = message["nowMs"]
        build = build_hand_written if "handWrittenId" in message["design"] else build_named
        if message["process"] not in processes:
            processes[message["process"]] = build(message["design"])
        send(result=processes[message["process"]](message["event"], CONTEXT))
    return None


def collect(record: logging.LogRecord) -> bool:
    if record.levelno == logging.WARNING:
        send(warning=record.getMessage())
    return False


vars(time).update(time=lambda: clock.now_ms / 1000, sleep=clock.sleep)
# A lookup that was abandoned in real time would take the reply to another call.
vars(_named_confirm).update(_BRIEF_LOOKUP_SECONDS=None)
logging.getLogger("custom_resource_kit").addFilter(collect)
serve()
