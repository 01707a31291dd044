"""The messages about a named thing. lambda/runtime/define/named/reasons.ts has the same ones."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from ._update import IN_A_ROLLBACK

MarkKind = Literal["this ID", "plain", "another ID", "another owner", "none"]
"""Whose mark a thing has. The first three are this resource's. A plain mark comes from a `Handler`, and shows no ID."""

_UNCHANGED = "Nothing was changed."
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
    if obstacle.kind == "none":
        return f"{problem} Choose another name."
    if obstacle.kind == "another owner":
        return f"{problem} Choose another name. If you have renamed the construct, keep its logical ID."

    if obstacle.changed:
        return f"{problem} {_describe_rename_fix(obstacle)}"
    return f"{problem} Choose another name. To adopt it instead, set its mark to {obstacle.mark}."


def describe_ambiguous_name(obstacle: Obstacle) -> str:
    """The old and the new name both lead to a plain mark, so they may lead to one thing."""
    return f'"{obstacle.name}" may be this resource\'s current thing. {_UNCHANGED} {_describe_rename_fix(obstacle)}'


def describe_lost_mark(obstacle: Obstacle) -> str:
    """The thing of an Update in place has lost its mark, or another thing has taken its name."""
    fix = f"If it is this resource's thing, set its mark to {obstacle.mark}."
    return f'"{obstacle.name}" {_describe_mark(obstacle.kind)}. {_UNCHANGED} {fix} {IN_A_ROLLBACK}'


def describe_invalid_name(name: str, value: object) -> str:
    got = repr(value) if value in (None, "") else type(value).__name__
    return (
        f"To name the thing, {name} must be a string, a number or a boolean, but is {got}. "
        "Pass such a value, give it a default, or take it out of replace_on."
    )


def describe_skipped_delete(name: str, kind: MarkKind) -> str:
    return f'"{name}" was not deleted, because it {_describe_mark(kind)}. It may be orphaned.'


def describe_unseen_mark(name: str, cause: str = "Store owner or short_owner in apply.") -> str:
    return f'find does not show this resource\'s mark on "{name}". {cause}'


def describe_unmarked_thing(name: str) -> str:
    """`apply` has failed between creating and marking a thing, or another owner has just created it."""
    return f'"{name}" now exists without a mark. If this request has created it, delete it before you deploy again.'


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
        f"Only if it is a separate thing, such as a restored copy, set its mark to {obstacle.mark}."
    )
