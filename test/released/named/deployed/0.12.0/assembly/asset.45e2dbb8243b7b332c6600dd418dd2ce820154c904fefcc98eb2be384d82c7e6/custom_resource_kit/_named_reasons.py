"""The messages about a named thing. lambda/runtime/define/named/reasons.ts has the same ones."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from ._update import IN_A_ROLLBACK

MarkKind = Literal["this ID", "plain", "another ID", "another owner", "none"]
"""Whose mark a thing has. The first three are this resource's. A plain mark comes from a `Handler`, and shows no ID."""

_UNCHANGED = "Nothing was changed."
_STORE_SAFELY = (
    "Store owner or short_owner where no property or stack tag overwrites it, and the service keeps it as it is."
)
_RETAIN_ADOPTED = "Then deploy this resource with RemovalPolicy.RETAIN, or a rollback deletes the thing."
_IF_UNUSED = "If it is new and unused after the rollback, delete it yourself."


@dataclass(frozen=True)
class Obstacle:
    """A thing that a Create or an Update must not change."""

    name: str
    kind: MarkKind
    mark: str
    """The mark with which the resource would accept the thing."""
    changed: list[str]
    """The `replace_on` properties that the request changes."""


def describe_taken_name(obstacle: Obstacle) -> str:
    """The thing is in the way of a Create or a replacement."""
    problem = f'"{obstacle.name}" already exists, and {_describe_mark(obstacle.kind)}. {_UNCHANGED}'
    set_mark = f"set its mark to {obstacle.mark}. {_RETAIN_ADOPTED}"
    if obstacle.kind == "another owner":
        # The old resource's handler may delete the thing without testing its mark.
        move = f"To move it here, deploy its old resource with RemovalPolicy.RETAIN, and {set_mark}"
        return f"{problem} Choose another name. If you have renamed the construct, keep its logical ID. {move}"

    if obstacle.kind != "none" and obstacle.changed:
        return f"{problem} {_describe_rename_fix(obstacle)}"
    return f"{problem} Choose another name. To adopt it instead, {set_mark}"


def describe_taken_name_without_mark(name: str, changed: list[str]) -> str:
    """The same for a handler without marks, which cannot tell whose the thing is."""
    # For a new host name of the same server, another name would replace the live thing.
    fix = (
        "The service may take the old and the new name for one, as with two host names of one server. "
        f"If so, restore {' and '.join(changed)}. Otherwise, choose another name."
        if changed
        else "Choose another name. If you have renamed the construct, keep its logical ID."
    )
    return (
        f'"{name}" already exists. {_UNCHANGED} {fix} '
        "Delete the thing only if a failed deployment has created it, and nothing uses it."
    )


def describe_other_name(name: str, thing_id: str) -> str:
    """The physical ID of a handler without marks does not show that the properties name its thing."""
    return (
        f'The properties name "{name}", but this resource\'s thing is "{thing_id}". {_UNCHANGED} '
        f"Restore the defaults and the replace_on with which it was created. {IN_A_ROLLBACK}"
    )


def describe_stated_default(name: str, deployed: str, stated: list[str]) -> str:
    """A default has changed since the thing was created, and the stack now passes the new one."""
    return (
        f'The properties name "{name}", but this resource\'s thing is "{deployed}", because a default has changed. '
        f"{_UNCHANGED} To keep the thing, omit {' and '.join(stated)}. To replace it, restore the old default."
    )


def describe_ambiguous_name(obstacle: Obstacle) -> str:
    """The old and the new name both lead to a plain mark, so they may lead to one thing."""
    return f'"{obstacle.name}" may be this resource\'s current thing. {_UNCHANGED} {_describe_rename_fix(obstacle)}'


def describe_lost_mark(obstacle: Obstacle) -> str:
    """The thing of an Update in place has lost its mark, or another thing has taken its name."""
    fix = f"If it is this resource's thing, set its mark to {obstacle.mark}."
    cause = "Remove any tag or property that overwrites the mark."
    return f'"{obstacle.name}" {_describe_mark(obstacle.kind)}. {_UNCHANGED} {fix} {cause} {IN_A_ROLLBACK}'


def describe_invalid_name(name: str, value: object) -> str:
    got = repr(value) if value in (None, "") else type(value).__name__
    return (
        f"To name the thing, {name} must be a string, a number or a boolean, but is {got}. "
        "Pass such a value, give it a default, or take it out of replace_on."
    )


def describe_skipped_delete(name: str, thing_id: str, kind: MarkKind | None) -> str:
    """:param kind: None for a handler without marks"""
    if kind is None:
        return f'"{name}" was not deleted, because this resource\'s thing is "{thing_id}". That may be orphaned.'
    return f'"{name}" was not deleted, because it {_describe_mark(kind)}. It may be orphaned.'


def describe_unseen_mark(name: str, cause: str = "Store owner or short_owner in apply.") -> str:
    return f'find does not show this resource\'s mark on "{name}". {cause}'


def describe_wrong_mark(name: str, mark: str) -> str:
    return describe_unseen_mark(name, f'It shows "{mark}". {_STORE_SAFELY}')


def describe_overwritten_mark(name: str, mark: str | None) -> str:
    change = f'changed the mark of "{name}" to "{mark}"' if mark else f'removed the mark of "{name}"'
    return f"apply has {change}, so the old properties were applied again. {_STORE_SAFELY} {IN_A_ROLLBACK}"


def describe_hidden_thing(name: str, cause: str = "Match names in find as the service does.") -> str:
    """`apply` has succeeded for a thing without a mark."""
    return f'find does not return "{name}" after apply. {cause}'


def describe_vanished_thing(name: str) -> str:
    return f'"{name}" was adopted, and has vanished since. It may have been in deletion. Deploy again.'


def describe_kept_thing(name: str) -> str:
    """The request has failed, and nothing shows that it alone has created the thing."""
    return f'"{name}" was not deleted. If this request has created it, delete it before you deploy again.'


def describe_adopted_thing(name: str, mark: str) -> str:
    """The same for a thing that the request has adopted, which may hold data."""
    return f'"{name}" existed before this request, and was not deleted. Set its mark to {mark} before you deploy again.'


def describe_unmarked_thing(name: str, kind: MarkKind) -> str:
    """`apply` has failed between creating and marking a thing, or another owner has just created it."""
    mark = "a mark" if kind == "none" else "this resource's mark"
    return f'"{name}" now exists without {mark}. If this request has created it, delete it before you deploy again.'


def describe_conflict(name: str, *, has_own_mark: bool) -> str:
    """`apply` has reported that something exists, although `find` had found nothing."""
    if has_own_mark:
        return f'"{name}" was not deleted, because this request may not have created it. {_IF_UNUSED}'
    return f'"{name}" may exist, although find did not return it. Nothing was deleted.'


def _describe_mark(kind: MarkKind) -> str:
    if kind == "none":
        return "has no ownership mark"
    return "has another owner's mark" if kind == "another owner" else "has this resource's mark for another name"


def _describe_rename_fix(obstacle: Obstacle) -> str:
    """If the current thing got the new mark, a rollback would delete it."""
    changed = " and ".join(obstacle.changed)
    return (
        f"The service may take both names for one. Restore {changed}, or choose a name that is free. "
        f"Only if it is a separate thing, such as a restored copy, set its mark to {obstacle.mark}. {_RETAIN_ADOPTED}"
    )
