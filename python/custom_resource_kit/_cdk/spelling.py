"""Spells the values that JSON lacks, and that pydantic parses. Only apps and tests import this file.

A spelling is a wire format, because another one replaces a thing under `replace_on`. pydantic has changed its own
between versions (https://github.com/pydantic/pydantic-core/pull/887), so these are written here. Never change one.
"""

from __future__ import annotations

import json
import re
from datetime import date, timedelta
from decimal import Decimal
from urllib.parse import unquote
from uuid import UUID

_TOKEN = re.compile(r"[$#]\{token\[|-1\.\d{10,16}e\+289|-1\d{289}|\{\{resolve:| object at 0x", re.IGNORECASE)
"""A string or list token, a number token in two notations, a dynamic reference, or an `IResolvable`."""


def has_spelling(value: object) -> bool:
    return isinstance(value, (date, timedelta, UUID, Decimal, set, frozenset)) or is_url(value)


def is_url(value: object) -> bool:
    """pydantic, which is never imported here, has several classes for URLs without a common base."""
    return hasattr(type(value), "unicode_string")


def spell_scalar(value: object) -> str | float:
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, timedelta):
        seconds = value.total_seconds()
        return int(seconds) if seconds.is_integer() else seconds
    return str(value)


def sort_elements(elements: list[object]) -> list[object]:
    """Orders the JSON values of a set, whose own order differs in each process: numbers, strings, and the others."""
    numbers = [one for one in elements if isinstance(one, (int, float))]
    strings = [one for one in elements if isinstance(one, str)]
    others = [one for one in elements if not isinstance(one, (int, float, str))]
    return [
        *sorted(numbers),
        *sorted(strings),
        *sorted(others, key=lambda one: json.dumps(one, sort_keys=True, default=str)),
    ]


def hides_token(spelled: object) -> bool:
    """A URL escapes a token, a Decimal expands it, and in a set, its serial number would decide the order."""
    return _TOKEN.search(unquote(str(spelled))) is not None
