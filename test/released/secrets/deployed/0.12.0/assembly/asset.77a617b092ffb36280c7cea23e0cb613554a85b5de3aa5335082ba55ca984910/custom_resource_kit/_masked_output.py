"""Masks secrets in everything that a process writes to its log. lambda/shared/masked-output.ts is its twin.

It searches finished lines, so it never formats or reads a logger's arguments.
"""

from __future__ import annotations

import functools
import json
import logging
import re
import sys
from collections.abc import Callable
from typing import Any

_JSON_STRING = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"')


@functools.cache
def mask_output(mask: Callable[[str], str]) -> None:
    """Lasts until the process ends. A second call does nothing."""
    for stream in (sys.__stdout__, sys.__stderr__):
        if stream is not None:
            _mask_buffer(stream.buffer, mask)

    # Lambda's handler for `logging` writes to a descriptor of its own.
    format_record = logging.Handler.format

    def format_masked(handler: logging.Handler, record: logging.LogRecord) -> Any:
        # The formatter of fluent-logger returns a dict.
        formatted: object = format_record(handler, record)
        return mask(formatted) if isinstance(formatted, str) else formatted

    logging.Handler.format = format_masked  # type: ignore[method-assign, assignment]


def replace_form(text: str, form: str) -> str:
    """Replaces one form of a secret. A line of JSON stays valid."""
    try:
        json.loads(form)
    except ValueError:
        return text.replace(form, "***")

    def replace(match: re.Match[str]) -> str:
        before = text[text.rfind("\n", 0, match.start()) + 1 : match.start()]
        outside = _JSON_STRING.sub("", before)
        is_json_value = outside != before and '"' not in outside and outside.rstrip(" ").endswith((":", ",", "["))
        return '"***"' if is_json_value else "***"

    # A timestamp may contain the digits of a PIN.
    pattern = rf"(?<!\d)(?<!\d\.){form}(?!\.?\d)" if form.isdecimal() else re.escape(form)
    return re.sub(pattern, replace, text)


def _mask_buffer(buffer: Any, mask: Callable[[str], str]) -> None:
    """`print`, the report of a thread's crash and loggers that write bytes all end in this buffer."""
    write = buffer.write

    def write_masked(chunk: bytes) -> Any:
        text = str(chunk, errors="surrogateescape")
        masked = mask(text)
        if masked == text:
            return write(chunk)
        write(masked.encode(errors="surrogateescape"))
        return len(chunk)

    buffer.write = write_masked
