"""Decides what it means if `update` or `apply` returns another ID for an existing thing.

CloudFormation deletes the old ID after a change. But both IDs may stand for one thing: crhelper, `cfnresponse` and
aws-cdk-lib's `Provider` generate an ID by default, and the handler that takes over returns the thing's name. The first
row that applies decides, as in lambda/runtime/update/returned-id.ts:

| the function             | and                                                          | the Update       |
|--------------------------|--------------------------------------------------------------|------------------|
| `apply`, with a `delete` | the IDs contain the old and the new value of a property      | fails            |
| `apply`, with a `delete` | they differ in another way, such as by a timestamp           | keeps the old ID |
| any                      | no property has changed                                      | keeps the old ID |
| any                      | the IDs end with the old and the new value of a property     | takes the new ID |
| any                      | the old ID was generated, and the new has no changed value   | keeps the old ID |
| any                      | only the new ID is an unchanged value, or ends with one      | keeps the old ID |
| any                      | both do, and one is a longer form of the other, as an ARN is | keeps the old ID |
| any                      | otherwise                                                    | takes the new ID |

The row for a generated ID does not apply to two IDs of one series, such as two UUIDs. If the handler has a `delete`,
the resource's default ID counts as generated, too.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator

from ._failure import RequestError, log
from ._identity import Identity, list_changes
from ._wire import split_physical_id, stringify_scalars

Values = dict[str, object]

_SMALL_NUMBER = re.compile(r"[0-9]{1,4}")  # A count may equal the revision at the end of an ARN by chance.

_UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
# The default IDs of crhelper, `cfnresponse` (a log stream) and `Provider` (a request ID). This is a guess, so it may
# only prevent a deletion.
_GENERATED = re.compile(r"[A-Za-z][\w-]*_[A-Za-z0-9]+_[A-Z0-9]{8}|\d{4}/\d\d/\d\d/.*\][0-9a-f]+|" + _UUID)
# Two UUIDs, or `orders_snapshot_20260101` and `..._20260201`, more likely both come from the service or the handler.
_SERIAL = re.compile(rf"^{_UUID}$|(?<=_)[A-Z0-9]{{8}}$")
# A region counts as one word, or every ARN in `us-east-1` would seem to be built from the value `1`.
_WORD = re.compile(r"[a-z]{2}(?:-[a-z]+)?-(?:north|south|east|west|central)+-\d\b|[^\W_]+")


def choose_id(wanted: Identity, before: Identity, new_id: str, functions: Collection[str], *, is_rollback: bool) -> str:
    """Returns the thing's ID after the Update.

    :param functions: the names of the handler's functions
    """
    old_id = split_physical_id(wanted.event.physical_id)[0]
    # The old properties of a rollback are those of the failed Update. The thing has the new `replace_on` values, or
    # `update` would not have been called for it.
    old_values = wanted.values if is_rollback else before.values | wanted.key
    if new_id == old_id:
        _warn_of_rename_in_place(wanted.values, old_values, old_id)
        if "delete" in functions and is_generated(wanted.event.physical_id) and not _has_changed(wanted, before):
            log.warning(
                f'If another library has generated the ID "{old_id}", it does not lead to the thing. '
                "Then delete must go by the properties, or the thing will be orphaned. "
                "If delete already does, ignore this warning."
            )
        return old_id
    # With the logical ID, because a service's `key-0123456789abcdef` has the form of a default ID, too.
    is_default = "delete" in functions and bool(re.fullmatch(rf"{wanted.event.logical_id}-[0-9a-f]{{16}}", old_id))
    if "apply" in functions and "delete" in functions:
        if name := _find_property_in_ids(wanted.values, old_values, old_id, new_id):
            raise RequestError(
                f'apply returned the ID "{new_id}" for "{old_id}", because {name} has changed. Nothing was deleted. '
                f'If "{new_id}" is a separate thing, add {name} to replace_on. Otherwise, return the same ID every '
                "time, or none."
            )
        # An ID with a timestamp differs every time, so a failure would fail the rollback as well.
        because = "no replace_on property has changed"
    elif not _has_changed(wanted, before):
        because = "no property has changed"
    elif _names_same_thing(wanted.values, old_values, old_id, new_id, is_default=is_default):
        because = "the changed properties do not show a new thing"
    else:
        if "delete" in functions:
            log.warning('update returned the new ID "%s", so CloudFormation will delete "%s".', new_id, old_id)
        return new_id
    log.warning(
        f'{"apply" if "apply" in functions else "update"} returned the ID "{new_id}", but "{old_id}" is kept, because '
        f'{because}. So ref and delete get "{old_id}". If the IDs stand for separate things, one of them is orphaned: '
        "use replace_on."
    )
    return old_id


def is_generated(physical_id: str) -> bool:
    """Whether another library seems to have generated an ID. This is a guess, so it may only prevent a deletion."""
    return _GENERATED.fullmatch(physical_id) is not None


def _warn_of_rename_in_place(values: Values, old_values: Values, thing_id: str) -> None:
    if name := next((one for one in list_changes(values, old_values) if old_values.get(one) == thing_id), None):
        log.warning(
            f"{name} has changed, but the physical ID keeps its old value. If it names the thing, change it back and "
            "deploy, add it to replace_on and deploy, then change it again."
        )


def _has_changed(wanted: Identity, before: Identity) -> bool:
    """A property that the handler's type does not declare also counts, because it may be there to cause an Update."""
    if wanted.ignored or before.ignored:
        return stringify_scalars(wanted.event.properties) != stringify_scalars(wanted.event.old_properties)
    return wanted.values != before.values


def _find_property_in_ids(values: Values, old_values: Values, old_id: str, new_id: str) -> str | None:
    """Finds a changed property whose old value is part of the old ID, and whose new value is part of the new ID."""
    for name in list_changes(values, old_values):
        now, old = values.get(name), old_values.get(name)
        is_in_both = contains_value(old_id, now) and contains_value(new_id, old)
        if contains_value(old_id, old) and contains_value(new_id, now) and not is_in_both:
            return name
    return None


def _names_same_thing(values: Values, old_values: Values, old_id: str, new_id: str, *, is_default: bool) -> bool:
    def ends_with(thing_id: str, name: object) -> bool:
        return isinstance(name, str) and _find_prefix(thing_id, name) is not None

    def is_parent(prefix: str | None, value: object) -> bool:
        return prefix is not None and value != "" and value in (prefix, prefix[:-1])

    pairs = list(_pair_values(values, old_values))
    changes = [(now, old) for now, old in pairs if now != old]
    if any(ends_with(new_id, now) and ends_with(old_id, old) for now, old in changes):
        return False
    new_values = [now for now, _ in changes if now not in [old for _, old in pairs]]
    is_explained = any(contains_value(new_id, one) and not _SMALL_NUMBER.fullmatch(str(one)) for one in new_values)
    is_generated = _GENERATED.fullmatch(old_id) and _SERIAL.sub("", old_id) != _SERIAL.sub("", new_id)
    if (is_default or is_generated) and not is_explained:
        return True
    is_old_named, is_new_named = (
        any(now == old and ends_with(one, now) for now, old in pairs) for one in (old_id, new_id)
    )
    if not (is_old_named and is_new_named):
        return is_new_named
    # `admin` and `pool-1/admin` are one thing, unless this Update has moved it to that pool, or out of it.
    added, removed = _find_prefix(new_id, old_id), _find_prefix(old_id, new_id)
    has_moved = any(is_parent(added, now) or is_parent(removed, old) for now, old in changes)
    return (added, removed) != (None, None) and not has_moved


def _pair_values(now: object, before: object) -> Iterator[tuple[object, object]]:
    """Pairs the new and the old value of each property, at any depth of dicts."""
    if not isinstance(now, dict) and not isinstance(before, dict):
        yield now, before
        return
    members, old_members = (one if isinstance(one, dict) else {} for one in (now, before))
    for name in {**members, **old_members}:
        yield from _pair_values(members.get(name), old_members.get(name))


def _find_prefix(thing_id: str, name: str) -> str | None:
    """Returns what comes before a name in an ID: nothing, or a string that ends with `/` or `:`.

    Case is ignored, because some services convert names to lower case.
    """
    if not name or not thing_id.lower().endswith(name.lower()):
        return None
    prefix = thing_id[: -len(name)]
    return prefix if not prefix or (prefix.endswith(("/", ":")) and not _SMALL_NUMBER.fullmatch(name)) else None


def contains_value(thing_id: str, value: object) -> bool:
    def split(phrase: str) -> set[str]:
        return set(_WORD.findall(re.sub(r"^\w+://", "", phrase.lower())))

    return isinstance(value, str) and bool(split(value)) and split(value) <= split(thing_id)
