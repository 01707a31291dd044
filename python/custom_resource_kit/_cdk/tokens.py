"""Recognizes the values that are known only in a deployment. Only an app imports this file."""

from __future__ import annotations

import re

from aws_cdk import Token

_PLACEHOLDER = re.compile(r"-1\.\d{10,16}e\+289|\{\{resolve:|dummy-value-for-")
"""What `Token.is_unresolved` misses in a string: a number token, a dynamic reference, and a lookup's first result."""

_INTRINSIC = re.compile(r"Ref|Fn::.+")


def is_token(value: object) -> bool:
    if isinstance(value, dict):
        return len(value) == 1 and _INTRINSIC.fullmatch(next(iter(value))) is not None
    if isinstance(value, list):
        # A list token is a list of one string.
        return len(value) == 1 and isinstance(value[0], str) and Token.is_unresolved(value)
    if isinstance(value, str) and _PLACEHOLDER.search(value):
        return True
    return (isinstance(value, (str, int, float)) or is_jsii_object(value)) and Token.is_unresolved(value)


def contains_token(value: object) -> bool:
    members = value.values() if isinstance(value, dict) else value if isinstance(value, (list, tuple)) else ()
    return is_token(value) or any(contains_token(member) for member in members)


def is_jsii_object(value: object) -> bool:
    """Whether a value comes from the CDK, or implements one of its interfaces, such as `IResolvable`."""
    return any(hasattr(value, name) for name in ("__jsii_ref__", "__jsii_type__", "__jsii_ifaces__"))
