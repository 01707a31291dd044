"""Describes a failure for the stack's events and for the log."""

from __future__ import annotations

import inspect
import logging
import os
import traceback
from collections.abc import Callable, Iterable

from ._deadline import DeadlineExceeded
from ._secrets import mask_secrets

log = logging.getLogger("custom_resource_kit")

_MAX_MESSAGE_LENGTH = 4096  # The responder truncates further, but it needs a result that fits in Lambda's record.

# The shortest of these limits sets the deadline, and synthesis rejects a timeout that exceeds one of the others.
_TIMEOUT_FIX = "Increase the provider's timeout, and any shorter service timeout or total timeout."

# No other field is logged, because the errors of HTTP clients carry the request, with its credentials.
_FIELDS = ("code", "status", "status_code", "statusCode", "detail", "hint")


class RequestError(Exception):
    """A failure that this module has found. Its message is complete without a traceback."""


class ResultError(RequestError):
    """A function has finished its work, but its result is malformed, or has outputs that cannot be sent."""


def report_failure(error: BaseException, functions: Iterable[Callable[..., object]]) -> str:
    """Logs the error, and returns the failure reason.

    :param functions: the handler's functions, whose line the reason names
    """
    if isinstance(error, RequestError):
        reason = mask_secrets(str(error))
        log.error("%s", reason)
        return reason[:_MAX_MESSAGE_LENGTH]

    trace = mask_secrets("".join(traceback.format_exception(error)))
    log.error("%s", trace + _describe_fields(error) + _describe_fields(error.__cause__))

    is_timeout = isinstance(error, DeadlineExceeded)
    message = str(error) if is_timeout else f"{type(error).__name__}: {error}"
    reason = mask_secrets(message).rstrip(": \n")[:_MAX_MESSAGE_LENGTH] + _describe_line(error, functions)
    return f"{reason}. {_TIMEOUT_FIX}" if is_timeout else reason


def read_scalar(error: BaseException | None, name: str) -> str | float | None:
    try:
        value = getattr(error, name)
    except Exception:  # A property may raise any error.
        return None
    return value if isinstance(value, (str, int, float)) else None


def _describe_fields(error: BaseException | None) -> str:
    """Returns a line for each field that may explain the error, as lambda/shared/error-fields.ts does."""
    lines = []
    for name in _FIELDS:
        if (value := read_scalar(error, name)) is not None:
            masked = mask_secrets(str(value))
            # PostgreSQL puts a row's values in parentheses.
            shown = masked.partition("(")[0] if name == "detail" else masked
            lines.append(f"{name}: {shown.strip()}\n")
    return "".join(lines)


def _describe_line(error: BaseException, functions: Iterable[Callable[..., object]]) -> str:
    """Names the last line that ran in the files of the functions. Other lines are usually those of a library."""
    files = {code.co_filename for one in functions if (code := getattr(inspect.unwrap(one), "__code__", None))}
    for frame, number in reversed(list(traceback.walk_tb(error.__traceback__))):
        if frame.f_code.co_filename in files:
            return f" (in {frame.f_code.co_name}, {os.path.basename(frame.f_code.co_filename)}:{number})"
    return ""
