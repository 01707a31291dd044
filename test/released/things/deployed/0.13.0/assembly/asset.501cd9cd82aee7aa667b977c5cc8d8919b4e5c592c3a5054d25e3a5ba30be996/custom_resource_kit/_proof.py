"""The cleanup of a replacement deletes the current thing, so it needs proof that the stack asks for another one.

A handler may have a fallback for a value, and a service may take two spellings for one name. The first row that applies
to any value decides, as in lambda/runtime/update/proof.ts:

| a `replace_on` value                                                          | the Update |
|-------------------------------------------------------------------------------|------------|
| differs only in spelling, and the ID contains it                              | fails      |
| is known on both sides and differs, or loses a member                         | replaces   |
| differs only in spelling, and `read` finds no thing under the new default ID  | replaces   |
| is added or gains a member, and `read` returns properties that lack it        | replaces   |
| is added, is omitted without a declared default, or parses to the same        | fails      |

The thing cannot stay in place instead, because its ID lacks the new values. A rollback must not fail, though, so these
Updates are exceptions:

| the Update                                                   | instead of failing, it            |
|--------------------------------------------------------------|-----------------------------------|
| reverses one that has failed                                 | calls `update`                    |
| goes back to a thing that `read` finds under its default ID  | replaces, unless by the first row |
| reverses an omission in place, and `read` returns the values | calls `update`                    |
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from ._changes import Change, fold_spelling, list_value_changes
from ._failure import RequestError, log
from ._identity import Identity, list_changes
from ._returned_id import contains_value
from ._secrets import mask_secrets
from ._update import IN_A_ROLLBACK, START_OVER, Read, finds_unused_id
from ._wire import split_physical_id

_LACKS_PROOF = "A replacement would delete it, so nothing was changed."
_GET_NEW_THING = f"To get a new, empty thing instead, {START_OVER}. {IN_A_ROLLBACK}"


def may_replace(wanted: Identity, before: Identity, read: Read, *, is_rollback: bool, reverses_finished: bool) -> bool:
    """Returns False if the Update changes the current thing instead.

    :param reverses_finished: whether it reverses an Update that has changed the thing in place
    :raises RequestError: if it may do neither
    """
    thing_id = split_physical_id(wanted.event.physical_id)[0]
    # After an edit of `replace_on`, the thing's default ID is no longer that of the old properties.
    has_default_id = re.fullmatch(f"{re.escape(wanted.event.logical_id)}-[0-9a-f]{{16}}", thing_id) is not None
    changes = list_value_changes(wanted, before)
    respelled, added = ([one for one in changes if one.kind == kind] for kind in ("respelled", "added"))

    # A default ID contains the logical ID, which may equal a value.
    if not has_default_id and (names := [one for one in respelled if _is_in_id(one, thing_id)]):
        if is_rollback:
            return False
        raise RequestError(_describe_respelled_name(thing_id, names))
    if any(one.kind == "differs" for one in changes):
        return True
    # A handler that returns no ID may find its thing by a name. Its `read` then does so under any ID.
    if respelled and (not has_default_id or read(wanted.default_id, wanted) is None):
        return True
    observed = _read_values(thing_id, before, read) if added else None
    if any(one.is_lacked_by(observed) for one in added):
        return True

    if is_rollback:
        return False
    if has_default_id and read(wanted.default_id, wanted) is not None and not finds_unused_id(wanted, read):
        return True

    # A retry reverses a rollback in just the same way, so that alone is not enough.
    is_confirmed = bool(added) and added == changes and all(one.is_shown_by(observed) for one in added)
    if is_confirmed and reverses_finished:
        return False
    if not changes:
        raise RequestError(_describe_other_form(thing_id, wanted, before))
    raise RequestError(_describe_unproven_changes(thing_id, changes, is_confirmed=is_confirmed))


def _is_in_id(change: Change, thing_id: str) -> bool:
    name = fold_spelling(str(change.before))
    return (name != "" and name in thing_id.lower()) or contains_value(thing_id, name)


def _read_values(thing_id: str, before: Identity, read: Read) -> Mapping[str, object] | None:
    try:
        found = read(thing_id, before)
    except Exception as error:
        # The stack may go back to an earlier thing, and leave a server that is gone.
        log.info('Cannot determine the values of "%s": %s', thing_id, mask_secrets(repr(error)))
        return None
    return found.properties if found else None


def _describe_unproven_changes(thing_id: str, changes: list[Change], *, is_confirmed: bool) -> str:
    if respelled := [one for one in changes if one.kind == "respelled"]:
        return _describe_respelled_name(thing_id, respelled)
    if names := _join_paths([one for one in changes if one.kind == "omitted"]):
        fix = f"Pass {names} again."
        return _describe_lack_of_proof(f'"{thing_id}" may already have the value that applies without {names}.', fix)

    names = _join_paths(changes)
    if not is_confirmed:
        fix = f"Omit {names} again, or let read return the thing's actual {names} in properties."
        return _describe_lack_of_proof(f'Cannot determine whether "{thing_id}" already has this {names}.', fix)
    return (
        f'"{thing_id}" already has this {names}, and stating that would replace the thing. Nothing was changed. '
        f"Omit {names} again. {_GET_NEW_THING}"
    )


def _describe_other_form(thing_id: str, wanted: Identity, before: Identity) -> str:
    names = " and ".join(list_changes(wanted.key, before.key))
    problem = f'"{thing_id}" already has this {names}, in another form.'
    return _describe_lack_of_proof(problem, f"Write {names} as before.")


def _describe_respelled_name(thing_id: str, changes: list[Change]) -> str:
    problem = f'The new {_join_paths(changes)} differs only in spelling, so it may still name "{thing_id}".'
    return _describe_lack_of_proof(problem, "Restore the old spelling, or choose another name.")


def _describe_lack_of_proof(problem: str, fix: str) -> str:
    return f"{problem} {_LACKS_PROOF} {fix} {_GET_NEW_THING}"


def _join_paths(changes: list[Change]) -> str:
    return " and ".join(".".join(map(str, (one.names[0], *one.path))) for one in changes)
