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

_BEFORE_JSON_MEMBER = re.compile(r'\w": ?\[?$')


@functools.cache
def mask_output(mask: Callable[[str], str]) -> None:
    """Lasts until the process ends. A second call does nothing."""
    for stream in (sys.__stdout__, sys.__stderr__):
        if stream is not None:
            _mask_buffer(stream.buffer, mask)

    # Lambda's handler for `logging` writes to a descriptor of its own.
    format_record = logging.Handler.format
    logging.Handler.format = lambda self, record: mask(format_record(self, record))  # type: ignore[method-assign]


def replace_form(text: str, form: str) -> str:
    """Replaces one form of a secret. A line of JSON stays valid."""
    try:
        json.loads(form)
    except ValueError:
        return text.replace(form, "***")

    def replace(match: re.Match[str]) -> str:
        is_json_member = _BEFORE_JSON_MEMBER.search(text, max(0, match.start() - 5), match.start())
        return '"***"' if is_json_member else "***"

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
