"""The works of the fault matrix (test/runtimes/faults/works), with the module. The variable WORK selects one."""

import os
import signal
import sys
import time
from collections.abc import Callable
from typing import Any, NoReturn

from custom_resource_kit import Handler, Request, Result

WORK = os.environ["WORK"]
if WORK == "load-error":
    TABLE = os.environ["NO_SUCH_VARIABLE"]
if WORK == "module-missing":
    __import__("no-such-module")
if WORK == "load-exits":
    os._exit(4)

MASKED_SECRET = "masked-k7Qm2xVb"
OK = Result(physical_resource_id="thing-1", outputs={"Arn": "arn:aws:thing:1"})
PENDING = Result(physical_resource_id="thing-1", pending=1)


def throw(suffix: str = "") -> NoReturn:
    raise ValueError(f"no such subnet{MASKED_SECRET}{suffix}")


def block() -> NoReturn:
    """Like a C library that retries an interrupted call, it never lets Python handle the signal."""
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
    while True:
        time.sleep(60)


def fill_memory() -> NoReturn:
    kept = []
    while True:
        kept.append(b"x" * (16 << 20))
        time.sleep(0.005)


def recurse() -> NoReturn:
    recurse()


def build_circle() -> dict[str, object]:
    outputs: dict[str, object] = {}
    outputs["Self"] = outputs
    return outputs


WORKS: dict[str, Callable[[Request[Any]], Any]] = {
    "ok": lambda _: OK,
    "nothing": lambda _: None,
    "throws-error": lambda _: throw(),
    "throws-long": lambda _: throw("\n" + "x" * 10_000),
    "never": lambda _: time.sleep(60),
    "never-on-create": lambda request: time.sleep(60 if request.request_type == "Create" else 0),
    "blocks": lambda _: block(),
    "exits": lambda _: os._exit(3),
    "exits-on-create": lambda request: os._exit(3) if request.request_type == "Create" else None,
    "raises-exit": lambda request: sys.exit(request.checkpoint("thing-1") and 3),
    "killed": lambda _: os.kill(os.getpid(), signal.SIGKILL),
    "out-of-memory": lambda _: fill_memory(),
    "recurses": lambda _: recurse(),
    "data-large": lambda _: Result(physical_resource_id="thing-1", outputs={"Large": "x" * 5000}),
    "data-unicode": lambda _: Result(physical_resource_id="thing-1", outputs={"Text": "Zoë — 東京 🎉"}),
    "data-circular": lambda _: Result(physical_resource_id="thing-1", outputs=build_circle()),
    "id-empty": lambda _: Result(physical_resource_id=""),
    "id-long": lambda _: Result(physical_resource_id="x" * 2000),
    "id-other": lambda _: Result(physical_resource_id="thing-2"),
    "id-placeholder": lambda _: Result(physical_resource_id="cdk-custom-resource-kit::nothing-made"),
    "returns-string": lambda _: "done",
    "secret": lambda _: Result(
        physical_resource_id="thing-1", outputs={"Password": "correct-horse-battery-staple"}, no_echo=True
    ),
    "slow": lambda request: PENDING if request.pending is None else OK,
    "slow-secret": lambda request: PENDING if request.pending is None else WORKS["secret"](request),
    "slow-throws": lambda request: PENDING if request.pending is None else throw(),
    "slow-exits": lambda request: PENDING if request.pending is None else os._exit(3),
}

handler = Handler()


@handler.create
@handler.update
@handler.delete
@handler.poll
def work(request: Request[Any]) -> Any:
    print("the author's code runs:", request.request_type if request.pending is None else "poll")
    request.mask(MASKED_SECRET)
    return WORKS[WORK](request)
