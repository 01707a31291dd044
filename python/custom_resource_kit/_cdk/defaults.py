"""Finds the defaults of an instance that would change the template in each synthesis. Only an app imports this file."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import UUID

from .._fields import find_default
from .._types import is_model
from .._validation import attempt
from .conversion import is_instance, list_members, list_property_names


def may_differ_in_each_run(instance: Any, name: str) -> bool:
    """Whether a field may have got a value such as `uuid4()` or `date.today()` by default."""
    kind, value = type(instance), getattr(instance, name)
    if not _holds_uuid_or_date(value):
        return False

    declared = find_default(kind.model_fields[name] if is_model(kind) else kind.__dataclass_fields__[name])
    if declared.default is None:
        return _holds_uuid_or_date(_find_filled_value(instance, name))
    if is_model(kind):
        return name not in instance.model_fields_set

    # A dataclass does not record which fields were passed.
    if callable(declared.default_factory):
        return declared.default_factory not in (list, tuple, dict, set, frozenset)
    return value is declared.default


def _find_filled_value(instance: object, name: str) -> object:
    """Returns what `__post_init__` or a validator puts into a field that is not passed."""
    omitted = list_property_names(type(instance))[name]
    others = {key: member for key, member in list_members(instance).items() if key != omitted}
    # A copy, because the class may also change the other members.
    return attempt(lambda: getattr(type(instance)(**copy.deepcopy(others)), name)).result


def _holds_uuid_or_date(value: object) -> bool:
    members = list_members(value) if is_instance(value) else value
    if isinstance(members, (Mapping, list, tuple, set, frozenset)):
        return any(map(_holds_uuid_or_date, members.values() if isinstance(members, Mapping) else members))
    return isinstance(value, (UUID, date))
