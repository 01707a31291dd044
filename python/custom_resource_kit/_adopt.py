"""Takes the thing whose ID `adopt` or `movedFrom` declares. lambda/runtime/methods/adopt.ts has the rules."""

from __future__ import annotations

import re
from dataclasses import replace

from ._changes import list_other_values
from ._context import Context
from ._failure import RequestError, ResultError
from ._request import ReadResult, Result
from ._response import expect_result, find_id
from ._update import START_OVER
from ._wire import matches_mark

UNCHANGED = "Nothing was changed."
REMOVE_THE_CALL = "Remove the call of adopt or movedFrom, and deploy that before this change."
_CHECK_THE_ID = "Check the ID, which may differ in each environment."


def adopt_thing(context: Context, thing_id: str) -> Result:
    if not thing_id:
        raise RequestError(f"The ID to adopt is empty. {UNCHANGED} Pass an ID, or remove the call to get a new thing.")

    found = _read_adoptable(context, thing_id)
    if "update" not in context.functions:
        return Result(outputs=found.outputs, no_echo=found.no_echo)

    # An `update` that sends only the changes must send every value.
    request = replace(context.build_request(thing_id), changed=tuple(context.wanted.values))
    returned = context.functions["update"](request)

    returned_id = find_id(returned) or (request._checkpoints or [thing_id])[-1]
    if returned_id != thing_id:
        raise RequestError(
            f'The handler returned the ID "{returned_id}" for "{thing_id}". If that is the same thing, adopt it by '
            "that ID. Otherwise, delete it, and let the handler change the thing that physical_resource_id names."
        )
    return expect_result(context.name("update"), returned)


def _read_adoptable(context: Context, thing_id: str) -> ReadResult:
    request = context.build_request(thing_id)
    found = context.call_read(request)
    if found is None:
        raise RequestError(
            f'read did not find "{thing_id}". {UNCHANGED} {_CHECK_THE_ID} For a new thing, remove the call.'
        )

    if not context.adoption.owns(found.mark):
        raise RequestError(
            f'"{thing_id}" has the mark of another resource, {found.mark}. {UNCHANGED} {_CHECK_THE_ID} '
            "To take the thing from that resource, call movedFrom. If that resource is gone, remove the mark."
        )

    # A `delete` that tests the mark would later skip the thing.
    uses_marks = found.mark is not ... or bool(request._tested_marks)
    if uses_marks and "update" not in context.functions:
        raise RequestError(
            f'The handler uses marks, but has no update function to store one on "{thing_id}". {UNCHANGED} '
            "Add that function."
        )

    # An ID from another environment may be that of a stranger's thing here. That of a predecessor is known to be right.
    replace_on = context.definition.replace_on
    compares_all = replace_on == "all" or not context.adoption.is_move
    others = [
        one for one in list_other_values(found.properties or {}, context.wanted) if compares_all or one in replace_on
    ]
    if others:
        raise RequestError(
            f'"{thing_id}" has another {" and ".join(others)} than the stack declares. {UNCHANGED} {_CHECK_THE_ID} '
            "If it is right, declare the thing's values, and change them in a later deployment."
        )

    if _is_named_after_predecessor(context, thing_id):
        raise RequestError(
            f'"{thing_id}" is named after its old resource, so a later resource with that logical ID would take it, '
            f"and delete it. {UNCHANGED} Keep the old resource, or remove movedFrom to get a new thing."
        )

    return found


def _is_named_after_predecessor(context: Context, thing_id: str) -> bool:
    """If `read` goes by the properties, it also finds the thing under another ID, so the ID names nothing."""
    old_logical_id = context.adoption.owner.rpartition("/")[2]
    if not context.adoption.is_move or not re.fullmatch(rf"{re.escape(old_logical_id)}-[0-9a-f]{{16}}", thing_id):
        return False
    return context.read(context.wanted.default_id, context.wanted) is None


def expect_declared_id(context: Context, *, is_rollback: bool) -> None:
    """lambda/runtime/update/adopted.ts has the rules for an Update with `adopt` or `movedFrom`."""
    declared_id = context.event.declared_id
    if declared_id not in (None, context.current_id) and not context.event.placeholder_id and not is_rollback:
        raise RequestError(
            f'The resource already has "{context.current_id}", so it cannot take "{declared_id}". {UNCHANGED} '
            f"To keep its thing, remove the call of adopt or movedFrom. To take the other, {START_OVER}. "
            "That deletes its thing, unless the resource is retained."
        )


def expect_replaceable(context: Context) -> None:
    if context.adoption.keeps_thing and not context.event.placeholder_id:
        raise RequestError(
            f'"{context.current_id}" cannot be replaced while it is being adopted or moved. {UNCHANGED} '
            f"{REMOVE_THE_CALL}"
        )


def expect_own_mark(context: Context) -> None:
    """After the Update that removes the call. With the old mark, a later `create` could take the thing."""
    adoption = context.adoption
    if not adoption.keeps_thing or context.event.declared_id is not None:
        return

    found = context.read(context.current_id, context.wanted)
    mark = found.mark if found else None
    if adoption.owns(mark) and not matches_mark(mark, adoption.owner):
        raise ResultError(
            f'read still shows the mark that "{context.current_id}" had during its move or adoption. Let update store '
            "owner, and if the service is slow to show that, wait for it."
        )
