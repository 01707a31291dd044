"""What a request declares of an ID, and which marks follow. lambda/runtime/things/adoption.ts has the rules."""

from __future__ import annotations

from dataclasses import dataclass

from ._event import Event
from ._wire import ADOPTED, MOVED_FROM, is_mark, matches_mark


@dataclass(frozen=True, kw_only=True)
class Adoption:
    is_move: bool
    is_added: bool
    keeps_thing: bool
    """Whether the new or the old properties declare an ID. A Delete for the current thing would then be skipped."""
    owner: str
    accepted: list[str]

    def owns(self, mark: object) -> bool:
        is_unmarked = not isinstance(mark, str) or not is_mark(mark)
        return any(matches_mark(mark, one) for one in self.accepted) or (self.is_added and is_unmarked)


def parse_adoption(event: Event) -> Adoption:
    has_id = event.declared_id is not None
    # The old properties of a failed Create have adopted nothing.
    had_id = event.old_declared_id is not None and not event.placeholder_id
    predecessor = _find_predecessor(event.declared, event.stack_id) if has_id else None
    old_predecessor = _find_predecessor(event.old_declared, event.stack_id) if had_id else None

    own = f"{event.stack_id}/{event.logical_id}"
    holders = [holder for holder in (own, predecessor, old_predecessor) if holder]
    return Adoption(
        is_move=predecessor is not None,
        is_added=has_id and not had_id,
        keeps_thing=has_id or had_id,
        owner=(predecessor or own + ADOPTED) if has_id else own,
        accepted=[*holders, *(holder + ADOPTED for holder in holders)] if has_id or had_id else [own],
    )


def _find_predecessor(declared: tuple[str, ...], stack_id: str) -> str | None:
    """Returns its mark. That has this stack's UUID, which no comparison of marks reads."""
    prefix, uuid = stack_id.partition("/")[0], stack_id.rpartition("/")[2]
    address = next((entry.removeprefix(MOVED_FROM) for entry in declared if entry.startswith(MOVED_FROM)), None)
    return address and f"{prefix}/{address.replace('/', f'/{uuid}/', 1)}"
