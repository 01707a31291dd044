"""Masks secrets in failure reasons and tracebacks."""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Iterator, Mapping
from urllib.parse import quote, quote_plus, unquote

from ._secret_outputs import list_secret_strings

_MIN_SECRET_LENGTH = 4  # Masking shorter values would leave messages unreadable.
_MAX_FORMS = 8000  # A handler may generate a secret in every request, and masking takes longer with each.
_URL_PASSWORD = re.compile(r"[\w+.:-]+://[^:/]*:(.+)@", re.DOTALL)
_BIND_PARAMETER = re.compile(r"(?<![:\w\\]):(\w+)(?!:)|\\(?=:)")
# It ends before the line with the caret, whose line break a repr has escaped, or else before the next one.
_EXCERPT = re.compile(r"(LINE \d+: )(.*?)(?=$|LINE \d+: |(?<!\\)\\+n +\^)", re.MULTILINE)
_MYSQL_ESCAPES = str.maketrans({"'": r"\'", '"': r"\"", "\\": r"\\", "\n": r"\n", "\r": r"\r"})

# They outlive an invocation, because a handler may fetch a secret once, and keep it in a variable of its module.
_forms: dict[str, None] = {}
secret_strings: list[str] = []
"""The strings that make an output secret."""


def register_secret(secret: object) -> None:
    for part in _list_parts(secret):
        encoded = part.encode(errors="replace")
        in_urls = (quote(encoded), quote(encoded, safe=""), quote_plus(encoded))
        in_code = [form for literal in _list_sql_forms(part) for form in _list_printed_forms(literal)]
        for form in (part, part.strip(), *in_urls, *in_code) if len(part.strip()) >= _MIN_SECRET_LENGTH else ():
            _forms.pop(form, None)
            _forms[form] = None
    for form in list(_forms)[:-_MAX_FORMS]:
        del _forms[form]
    secret_strings[:] = list(dict.fromkeys(secret_strings + list_secret_strings(secret)))[-_MAX_FORMS:]


def mask_secrets(text: str) -> str:
    text = _EXCERPT.sub(_mask_excerpt, text)

    # The longest comes first, because a shorter one may be a part of it.
    for form in sorted(_forms, key=len, reverse=True):
        text = text.replace(form, "***")
    return text


def _mask_excerpt(match: re.Match[str]) -> str:
    """libpq shortens the statement around a syntax error, so it may show only the start or the end of a secret."""
    label, excerpt = match.groups()
    if "..." not in excerpt:
        return match[0]

    has_secret = any(form[:_MIN_SECRET_LENGTH] in excerpt or form[-_MIN_SECRET_LENGTH:] in excerpt for form in _forms)
    return f"{label}***" if has_secret else match[0]


def _list_sql_forms(value: str) -> set[str]:
    """`CREATE USER` takes no parameters, and the errors of SQLAlchemy and other libraries quote the whole statement."""
    standard = value.replace("'", "''")
    postgres = standard.replace("\\", "\\\\")
    mysql = value.translate(_MYSQL_ESCAPES)
    literals = {value, standard, postgres, mysql}

    # SQLAlchemy's text() takes :name for a parameter even inside a literal, and its error quotes the pieces.
    # Those of JSON would include words such as null, and its members are registered anyway.
    is_json = value.startswith(('{"', '[{"')) and value.rstrip().endswith(("}", "]"))
    if not is_json:
        pieces = {piece for literal in literals for piece in _BIND_PARAMETER.split(literal) if piece}
        literals |= {piece for piece in pieces if len(piece.strip()) >= _MIN_SECRET_LENGTH}

    # SQLAlchemy doubles each % for the drivers whose placeholders begin with one.
    return literals | {literal.replace("%", "%%") for literal in literals}


def _list_printed_forms(value: str) -> Iterator[str]:
    encoded = value.encode(errors="replace")
    yield from (value, json.dumps(value)[1:-1], repr(value)[1:-1], repr(encoded)[2:-1])
    # repr escapes a single quote only if the surrounding string has a double quote.
    yield from (repr(value + '"')[1:-2], repr(encoded + b'"')[2:-2])


def _list_parts(secret: object) -> Iterator[str]:
    """Lists the values in a secret that an error may quote on their own, such as the password in its JSON."""
    if isinstance(secret, bytes):
        secret = secret.decode(errors="replace")
    if isinstance(secret, str):
        yield secret
        if url := _URL_PASSWORD.match(secret):
            yield from (url[1], unquote(url[1]))
        if secret.lstrip().startswith(("{", "[")):
            with contextlib.suppress(ValueError):
                yield from _list_parts(json.loads(secret))
    elif isinstance(secret, (Mapping, list, tuple, set)):
        for member in secret.values() if isinstance(secret, Mapping) else secret:
            yield from _list_parts(member)
    elif secret is not None and not isinstance(secret, bool):
        yield str(secret)
