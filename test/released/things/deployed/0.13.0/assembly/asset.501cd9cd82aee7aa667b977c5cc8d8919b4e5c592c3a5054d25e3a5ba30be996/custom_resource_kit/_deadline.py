"""Interrupts a function that hangs, so that the failure reason has its line, and its checkpoint is not lost."""

from __future__ import annotations

import faulthandler
import math
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

_MAX_RESERVE_SECONDS = 10.0
_REPEAT_SECONDS = 1.0
_STUCK_SECONDS = 0.2
_STDERR = 2


class DeadlineExceeded(BaseException):
    """Raised in your function shortly before its time is up. `except Exception` does not catch it."""


def compute_deadline(lambda_context: Any, expires_at: float = math.inf) -> float:
    """Returns a `time.time()` that leaves a fifth of the remaining time, at most 10 seconds, to clean up and return.

    :param expires_at: when CloudFormation stops waiting
    """
    remaining: float = min(lambda_context.get_remaining_time_in_millis() / 1000, expires_at - time.time())
    return time.time() + remaining - min(_MAX_RESERVE_SECONDS, remaining / 5)


@contextmanager
def interrupt_at(deadline: float) -> Iterator[None]:
    # Lambda calls the handler in the main thread. A test may not, and Windows has no such timer.
    if not hasattr(signal, "setitimer") or threading.current_thread() is not threading.main_thread():
        yield
        return
    seconds = max(0.001, deadline - time.time())

    def interrupt(*_: object) -> None:
        raise DeadlineExceeded(f"Timed out after {seconds:.1f} s")

    previous_handler = signal.signal(signal.SIGALRM, interrupt)
    # The signal repeats, because a bare `except:` may swallow the exception.
    previous_timer = signal.setitimer(signal.ITIMER_REAL, seconds, _REPEAT_SECONDS)
    # A C library such as libpq may ignore the signal. Then Lambda kills the process, but the log has the line.
    faulthandler.dump_traceback_later(seconds + _STUCK_SECONDS, file=_STDERR)
    try:
        yield
    finally:
        # The previous timer may be a test runner's.
        signal.setitimer(signal.ITIMER_REAL, *previous_timer)
        signal.signal(signal.SIGALRM, previous_handler)
        faulthandler.cancel_dump_traceback_later()
