"""Decides whether an Update changes the thing or replaces it.

CloudFormation rolls back a failed replacement with an Update whose properties are swapped, which looks like another
replacement (https://github.com/aws/aws-cdk/issues/17040). Calling `create` for it would make CloudFormation delete the
original thing. So the thing's own values decide. The first rule that applies wins:

| the physical ID                                              | outcome                            |
|--------------------------------------------------------------|------------------------------------|
| is the placeholder ID of a failed Create                     | create                             |
| shows the new values, or no `replace_on` value has changed   | update                             |
| shows the old values                                         | create                             |
| shows neither                                                | `read` decides, or the Update fails |
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from ._failure import RequestError
from ._identity import Identity
from ._properties import convert_to_json, find_key
from ._wire import split_physical_id, stringify_scalars


def decide_by_id(wanted: Identity, before: Identity) -> bool | None:
    """Returns whether the Update needs a new thing, or None if the ID does not show it."""
    event = wanted.event
    if event.placeholder_id:
        return True
    if wanted.key == before.key or wanted.is_shown_by(event.physical_id):
        return False
    return True if before.is_shown_by(event.physical_id) else None


def decide_by_values(wanted: Identity, before: Identity, observed: Mapping[str, object] | None) -> bool:
    """Returns whether the Update needs a new thing, given the values that `read` has returned."""
    names = list_changes(wanted.key, before.key)
    keys = {name: find_key(observed or {}, name) for name in names}
    actual = {name: stringify_scalars(convert_to_json(observed[key])) for name, key in keys.items() if observed and key}
    for identity in (wanted, before):
        if actual == {name: identity.key.get(name) for name in names}:
            return identity is before
    thing_id = split_physical_id(wanted.event.physical_id)[0]
    raise RequestError(
        f'Cannot determine whether "{thing_id}" has the old or the new {", ".join(names)}. Nothing was changed. '
        "Register a read function that returns the thing's values in ReadResult(properties=...), and deploy it "
        "before you change these properties."
    )


def list_changes(now: Mapping[str, object], before: Mapping[str, object]) -> tuple[str, ...]:
    return tuple(
        name for name in {**now, **before} if (name in now, now.get(name)) != (name in before, before.get(name))
    )


def find_renaming_property(wanted: Identity, before: Identity, old_id: str, new_id: str) -> str | None:
    """Finds a changed property whose old value is part of the old ID, and whose new value is part of the new ID."""
    for name in list_changes(wanted.values, before.values):
        now, old = wanted.values.get(name), before.values.get(name)
        is_in_both = _contains(old_id, now) and _contains(new_id, old)
        if _contains(old_id, old) and _contains(new_id, now) and not is_in_both:
            return name
    return None


def _contains(thing_id: str, value: object) -> bool:
    def split(phrase: str) -> set[str]:
        return set(re.findall(r"[^\W_]+", re.sub(r"^\w+://", "", phrase.lower())))

    return isinstance(value, str) and bool(split(value)) and split(value) <= split(thing_id)
