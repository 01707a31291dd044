"""Calls `apply`, and confirms with `find` what it has done.

confirm.ts and wait.ts in lambda/runtime/define/named have the same rules, with their tables and reasons.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator
from contextvars import copy_context
from dataclasses import dataclass, replace
from threading import Thread

from ._changes import fold_spelling
from ._denied import LAST_ATTEMPT_SECONDS, PROPAGATION_SECONDS
from ._failure import RequestError, log, read_scalar, report_failure
from ._named_reasons import (
    describe_conflict,
    describe_hidden_thing,
    describe_kept_thing,
    describe_overwritten_mark,
    describe_two_names,
    describe_unmarked_thing,
    describe_unmoved_thing,
    describe_unseen_mark,
    describe_vanished_thing,
    describe_wrong_mark,
)
from ._named_target import Existing, InvalidFound, Target
from ._request import Result
from ._secrets import mask_secrets
from ._wire import hash_parts

CONFLICT_WORDS = (
    r"already|exists|EEXIST|taken|in.?use(?!r)|for deletion|"
    r"conflict|duplicate|unique|concurrent(?!exec)|(?<!wait)condition|CREATE \w+ failed|\b(?:409|412)\b|"
    r"belongs to(?! a different)|owned by|another owner|not (?:the |its )?own"
)
"""Those of lambda/shared/conflict.ts. They are a guess, so they only prevent a deletion."""

_SHORT_WAIT_SECONDS = 10  # For what may never happen.
_BRIEF_LOOKUP_SECONDS = 3
_FIRST_PAUSE_SECONDS = 0.1
_MAX_PAUSE_SECONDS = 5


class VanishedThing(RequestError):
    pass


@dataclass(frozen=True)
class _Lookup:
    """One call of `find`. It has neither a thing nor an error if the thing does not exist."""

    existing: Existing | None = None
    error: Exception | None = None
    first: _Lookup | None = None
    """The first lookup of its wait, unless that is this one."""
    is_overdue: bool = False
    """Whether the service has had the whole limit, in vain."""

    @property
    def is_own(self) -> bool:
        return _is_own(self.existing)


def apply_to_missing(target: Target) -> Result:
    """Calls `apply` for a thing that `find` has not found. If that fails, the error names a thing that will stay."""
    try:
        returned = target.call_apply(None)
    except Exception as error:
        if not target.has_mark or (sentence := _explain_failure(target, error)) is None:
            raise
        raise RequestError(f"{sentence} {report_failure(error, target.functions.values())}") from None

    try:
        return target.expect_result(returned)
    except RequestError:
        wait_for_cleanup(target)
        raise


def is_missing(old: Target) -> bool:
    return _look_up_briefly(old) == _Lookup()


def expect_two_things(target: Target, old: Target, result: Result) -> None:
    """Raises if the missing old thing has appeared with the new one. The cleanup would delete that."""
    is_hidden = result.pending is not None and not _wait_for(target, PROPAGATION_SECONDS, _is_own).existing
    if is_hidden or _look_up_briefly(old).existing:
        raise RequestError(describe_two_names(target.name, old.name, target.changed))


def apply_to_taken(target: Target, existing: Existing) -> Result:
    """Calls `apply` for a thing that the stack declares as moved or adopted."""
    result = target.apply(existing)
    if result.pending is None:
        confirm_taken(target)
    return result


def confirm_taken(target: Target) -> None:
    """Fails in doubt, because only the new mark keeps the predecessor from deleting the thing."""
    last = _wait_for(target, PROPAGATION_SECONDS, _is_own)
    if not last.is_own:
        target.request._checkpoints.clear()
        target.request._spared.clear()
        cause = "" if last.error is None else f" {_describe_error(last.error)}"
        raise RequestError(describe_unmoved_thing(target.name) + cause)


def _explain_failure(target: Target, error: Exception) -> str | None:
    """Names a thing that will stay. If another delivery may have created it, this also withdraws the checkpoint."""
    request, words = target.request, " ".join(_list_words(error, set()))
    is_conflict = re.search(CONFLICT_WORDS, words, re.IGNORECASE) is not None
    if is_conflict:
        request._checkpoints.clear()

    last = _wait_for(target, 0 if is_conflict else _SHORT_WAIT_SECONDS, _is_own)
    if last.is_own and last.first == _Lookup() and request.request_type == "Update":
        request._checkpoints.clear()
        return describe_kept_thing(target.name)

    # After a conflict, a thing with another mark is that owner's.
    if last.existing and not last.is_own and (last.existing.kind == "none" or not is_conflict):
        return describe_unmarked_thing(target.name, last.existing.kind)
    return describe_conflict(target.name, has_own_mark=last.is_own) if is_conflict else None


def _list_words(error: BaseException | None, seen: set[int]) -> Iterator[str]:
    """A conflict may be the cause of an error, or one of a group. Some clients report it only by a status or a code."""
    if error is None or id(error) in seen:
        return
    seen.add(id(error))

    yield f"{type(error).__name__} {error}"
    yield from (str(read_scalar(error, name)) for name in ("status", "status_code", "statusCode", "code"))
    members = getattr(error, "exceptions", ())
    for other in (error.__cause__ or error.__context__, *(members if isinstance(members, tuple) else ())):
        yield from _list_words(other, seen)


def wait_for_cleanup(target: Target) -> None:
    """The cleanup of a failure would miss a thing that `find` does not show yet."""
    _wait_for(target, _SHORT_WAIT_SECONDS, _is_own)


def confirm(target: Target, *, is_adopted: bool = False) -> RequestError | None:
    """Waits until `find` shows a new or adopted thing as the resource's, or warns. Returns the fault, if any."""
    last = _wait_for(target, PROPAGATION_SECONDS, _is_own)
    if last.is_own:
        return None
    if is_adopted and last.existing is None and last.error is None:
        return VanishedThing(describe_vanished_thing(target.name))

    describe = describe_unseen_mark if target.has_mark else describe_hidden_thing
    problem = describe(target.name) if last.error is None else describe(target.name, _describe_error(last.error))
    if last.existing and last.existing.mark:
        problem = describe_wrong_mark(target.name, last.existing.mark)
    log.warning("%s", problem)

    if isinstance(last.error, InvalidFound):
        return last.error
    if last.existing:
        return RequestError(problem) if last.existing.mark or last.is_overdue else None

    is_hidden = not target.has_mark and (last.is_overdue or _is_respelled(target))
    return RequestError(problem) if is_hidden else None


def _is_respelled(target: Target) -> bool:
    values = (target.request._wanted.values, target.request._before.values)
    spellings = [{fold_spelling(str(one.get(name))) for one in values} for name in target.changed]
    return bool(spellings) and all(len(one) == 1 for one in spellings)


def apply_in_place(target: Target, existing: Existing) -> Result:
    """Calls `apply` for the resource's thing. If that overwrites the mark, the old properties restore it."""
    result = target.apply(existing)
    if not target.has_mark or result.pending is not None:
        return result

    last = _wait_for(target, PROPAGATION_SECONDS, lambda now: now is None or now.kind != "none")
    if last.existing is None or last.is_own:
        return result
    mark = last.existing.mark
    log.warning("%s", describe_wrong_mark(target.name, mark) if mark else describe_unseen_mark(target.name))

    # A mark that comes late may be another owner's. After a change of name, the old properties describe another thing.
    is_lost = last.is_overdue if last.existing.kind == "none" else last.first is None
    if not is_lost or target.changed or target.request.old_properties is None:
        return result

    overwritten, swapped = replace(last.existing, mark=existing.mark), _swap_properties(target)
    if _restore_mark(swapped, overwritten):
        raise RequestError(describe_overwritten_mark(target.name, mark))

    # There is no way back, so a failure would only get its rollback stuck.
    return _swap_properties(swapped).apply(overwritten)


def _restore_mark(target: Target, overwritten: Existing) -> bool:
    try:
        target.call_apply(overwritten)
    except Exception as error:
        log.warning("apply has failed with the old properties: %s", _describe_error(error))
        return False
    return _wait_for(target, _SHORT_WAIT_SECONDS, _is_own).is_own


def _swap_properties(target: Target) -> Target:
    """The request gets a new token, because a service ignores a call that repeats one."""
    old = target.request
    token = hash_parts(old.idempotency_token)[: len(old.idempotency_token)]
    new = replace(old, properties=old.old_properties, old_properties=old.properties, idempotency_token=token)
    return replace(target, request=new)


def wait_for_deletion(target: Target, returned: object) -> Result:
    """Nothing polls the deletion of a failed replacement. The result is pending if the thing is still there."""
    is_pending = isinstance(returned, Result) and returned.pending is not None
    last = _wait_for(target, PROPAGATION_SECONDS if is_pending else _SHORT_WAIT_SECONDS, lambda now: not _is_own(now))
    return Result(pending=True) if last.is_own or last.error else Result()


def _wait_for(target: Target, limit: float, is_settled: Callable[[Existing | None], bool]) -> _Lookup:
    """Repeats `find`, for at most a third of the time that is left beyond 5 seconds. A prompt service never waits."""
    request, started_at = target.request, time.time()
    left = request.deadline.timestamp() - started_at - LAST_ATTEMPT_SECONDS
    allowed = min(limit, left / 3) if request._may_wait else 0

    paused = 0.0
    last = first = look_up(target)
    while True:
        # Any other error may pass.
        if isinstance(last.error, InvalidFound) or (last.error is None and is_settled(last.existing)):
            return last

        # A test may have replaced `sleep`, or stopped the clock and with it the service.
        elapsed = time.time() - started_at
        waited = max(elapsed, paused)
        if waited >= allowed or (paused > 0 and elapsed == 0):
            return replace(last, is_overdue=waited >= limit)

        pause = min(paused + _FIRST_PAUSE_SECONDS, _MAX_PAUSE_SECONDS, allowed - waited)
        time.sleep(pause)
        paused += pause
        last = replace(look_up(target), first=first)


def _look_up_briefly(target: Target) -> _Lookup:
    """For a server that may be gone. It needs a thread, because a C library such as libpq ignores signals."""
    lookups = [_Lookup(error=TimeoutError())]
    thread = Thread(target=copy_context().run, args=[lambda: lookups.append(look_up(target))], daemon=True)
    thread.start()
    thread.join(_BRIEF_LOOKUP_SECONDS)
    return lookups[-1]


def look_up(target: Target) -> _Lookup:
    try:
        return _Lookup(existing=target.find_once())
    except Exception as error:
        return _Lookup(error=error)


def _is_own(existing: Existing | None) -> bool:
    return existing is not None and existing.is_own


def _describe_error(error: Exception) -> str:
    return mask_secrets(str(error) if isinstance(error, RequestError) else f"{type(error).__name__}: {error}")
