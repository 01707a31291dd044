"""Recognizes secret outputs that a result has not declared, as lambda/shared/protocol/secret-outputs.ts does."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from urllib.parse import unquote

_SECRET_NAME = re.compile(
    r"(?:pass(?:word|phrase)|secret(?:string|value)?|(?:^|access|api|auth|refresh|session)token"
    r"|(?:api|private|secret(?:access)?)key)$",
    re.IGNORECASE,
)
_PUBLIC_VALUE = re.compile(r"arn:|true$|false$|$")
_HOST = re.compile(r"[a-z\d-]+(?:\.[a-z\d-]+)+(?::\d+)?")


def has_secret_output(data: Mapping[str, str | list[str]], masked: Sequence[str]) -> bool:
    """:param masked: what `list_secret_strings` has found in the values that were passed to `mask`"""
    return any(
        _is_secret(name, value, masked)
        for name, values in data.items()
        for value in (values if isinstance(values, list) else [values])
    )


def _is_secret(name: str, value: str, masked: Sequence[str]) -> bool:
    if _PUBLIC_VALUE.match(value):
        return False
    if is_secret_name(name) or value in masked:
        return True
    if _HOST.fullmatch(value):
        return False

    decoded = unquote(value)
    return any(secret in value or secret in decoded for secret in masked)


def is_secret_name(name: str) -> bool:
    return _SECRET_NAME.search(re.sub("[_-]", "", name)) is not None
