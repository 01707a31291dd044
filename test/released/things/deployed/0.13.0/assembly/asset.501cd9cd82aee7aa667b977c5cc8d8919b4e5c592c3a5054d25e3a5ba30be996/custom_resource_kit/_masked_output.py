"""Masks secrets in everything that a process writes to its log. lambda/shared/masked-output.ts is its twin.

It searches finished lines, so it never formats or reads a logger's arguments.
"""

from __future__ import annotations

import functools
import json
import logging
import re
import sys
from collections.abc import Callable, Container, Iterable
from typing import Any

# Matches the start of a line, a string of JSON, and what precedes a value. The last counts only after a string.
_JSON_TOKEN = re.compile(r'^[^"\n]+|"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|([:,[] *)', re.MULTILINE)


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


def replace_forms(text: str, found: Iterable[tuple[int, str]], json_values: Container[int] = ()) -> str:
    """Forms that overlap get one mask, so that no part of either remains.

    :param found: each form, after its position
    :param json_values: where the mask of a number or an object needs quotes
    """
    pieces, end = [], 0
    for at, form in sorted(found, key=lambda one: (one[0], -len(one[1]))):
        if at >= end:
            pieces += [text[end:at], '"***"' if at in json_values and _is_json(form) else "***"]
        end = max(end, at + len(form))
    return "".join([*pieces, text[end:]])


def replace_credentials(text: str, found: Iterable[tuple[int, str]]) -> str:
    """A line of JSON stays valid."""
    whole = _omit_parts_of_numbers(text, list(found))
    if not any(map(_is_json, {form for _, form in whole})):
        return replace_forms(text, whole)
    return replace_forms(text, whole, {token.end() for token in _JSON_TOKEN.finditer(text) if token[1]})


def _omit_parts_of_numbers(text: str, found: list[tuple[int, str]]) -> list[tuple[int, str]]:
    """A timestamp may contain the digits of a PIN. Those of an adjacent password or a URL's escape do not count."""
    edges = {edge for at, form in found if not form.isdecimal() for edge in (at, at + len(form))}

    def is_whole(start: int, end: int) -> bool:
        if start in edges or end in edges:
            return True
        before, after = text[max(start - 3, 0) : start], text[end : end + 2]
        return not (re.search(r"(?<!%\d)\d\.?\Z", before) or re.match(r"\.?\d", after))

    return [(at, form) for at, form in found if is_whole(at, at + len(form))]


def _is_json(form: str) -> bool:
    try:
        json.loads(form)
    except (ValueError, RecursionError):
        return False
    return True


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
