"""Calls `apply`, and confirms with `find` what it has done.

confirm.ts and wait.ts in lambda/runtime/define/named have the same rules, with their tables and reasons.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from dataclasses import dataclass, replace

from ._changes import fold_spelling
from ._denied import LAST_ATTEMPT_SECONDS, PROPAGATION_SECONDS
from ._failure import RequestError, log, report_failure
from ._named_reasons import (
    describe_conflict,
    describe_hidden_thing,
    describe_overwritten_mark,
    describe_unmarked_thing,
    describe_unseen_mark,
    describe_wrong_mark,
)
from ._named_target import Existing, InvalidFound, Target
from ._request import Result
from ._secrets import mask_secrets
from ._wire import hash_parts

CONFLICT_WORDS = (
    r"already|exists|EEXIST|taken|in.?use(?!r)|for deletion|"
    r"conflict|duplicate|unique|concurrent(?!exec)|(?<!wait)condition|CREATE \w+ failed|\b(?:409|412)\b|"
    r"belongs? to|owned by|another owner|not (?:the |its )?own"
)
"""Those of lambda/shared/conflict.ts. They are a guess, so they only prevent a deletion."""

_SHORT_WAIT_SECONDS = 10  # For what may never happen.
_FIRST_PAUSE_SECONDS = 0.1
_MAX_PAUSE_SECONDS = 5


@dataclass(frozen=True)
class _Lookup:
    """One call of `find`. It has neither a thing nor an error if the thing does not exist."""

    existing: Existing | None = None
    error: Exception | None = None
    is_prompt: bool = True
    """Whether it is the first of its wait."""
    is_overdue: bool = False
    """Whether the service has had the whole limit, in vain."""

    @property
    def is_own(self) -> bool:
        return self.existing is not None and self.existing.is_own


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
        # The cleanup would miss a thing that `find` does not show yet.
        _wait_for(target, _SHORT_WAIT_SECONDS, _is_own_or_failed)
        raise


def _explain_failure(target: Target, error: Exception) -> str | None:
    """Names a thing that will stay. If another delivery may have created it, this also withdraws the checkpoint."""
    request, words = target.request, f"{type(error).__name__} {error} {error.__cause__!r}"
    is_conflict = re.search(CONFLICT_WORDS, words, re.IGNORECASE) is not None
    if is_conflict:
        request._checkpoints.clear()

    last = _wait_for(target, 0 if is_conflict else _SHORT_WAIT_SECONDS, _is_own_or_failed)
    is_late = last.is_own and not last.is_prompt and request.request_type == "Update"
    if is_late:
        request._checkpoints.clear()

    # After a conflict, a thing with another mark is that owner's.
    if last.existing and not last.is_own and (last.existing.kind == "none" or not is_conflict):
        return describe_unmarked_thing(target.name, last.existing.kind)
    return describe_conflict(target.name, has_own_mark=last.is_own) if is_conflict or is_late else None


def confirm(target: Target) -> RequestError | None:
    """Waits until `find` shows a new or adopted thing as the resource's, or warns. Returns the fault, if any."""
    last = _wait_for(target, PROPAGATION_SECONDS, _is_own_or_failed)
    if last.is_own:
        return None

    describe = describe_unseen_mark if target.has_mark else describe_hidden_thing
    problem = describe(target.name) if last.error is None else describe(target.name, _describe_error(last.error))
    log.warning("%s", problem)

    if isinstance(last.error, InvalidFound):
        return last.error
    if last.existing and last.existing.mark:
        return RequestError(describe_wrong_mark(target.name, last.existing.mark))
    if last.existing:
        return RequestError(problem) if last.is_overdue else None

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

    last = _wait_for(target, PROPAGATION_SECONDS, lambda one: one.existing is None or one.existing.kind != "none")
    if last.existing is None or last.is_own:
        return result
    log.warning("%s", describe_unseen_mark(target.name))

    # A mark that comes late may be another owner's. After a change of name, the old properties describe another thing.
    is_lost = last.is_overdue if last.existing.kind == "none" else last.is_prompt
    if not is_lost or target.changed or target.request.old_properties is None:
        return result

    overwritten, swapped = replace(last.existing, mark=existing.mark), _swap_properties(target)
    if _restore_mark(swapped, overwritten):
        raise RequestError(describe_overwritten_mark(target.name, last.existing.mark))

    # There is no way back, so a failure would only get its rollback stuck.
    return _swap_properties(swapped).apply(overwritten)


def _restore_mark(target: Target, overwritten: Existing) -> bool:
    try:
        target.call_apply(overwritten)
    except Exception as error:
        log.warning("apply has failed with the old properties: %s", _describe_error(error))
        return False
    return _wait_for(target, _SHORT_WAIT_SECONDS, _is_own_or_failed).is_own


def _swap_properties(target: Target) -> Target:
    """The request gets a new token, because a service ignores a call that repeats one."""
    old = target.request
    token = hash_parts(old.idempotency_token)[: len(old.idempotency_token)]
    new = replace(old, properties=old.old_properties, old_properties=old.properties, idempotency_token=token)
    return replace(target, request=new)


def wait_for_deletion(target: Target, returned: object) -> Result:
    """Nothing polls the deletion of a failed replacement. The result is pending if the thing is still there."""

    def is_gone(last: _Lookup) -> bool:
        return not _is_own_or_failed(last)

    is_pending = isinstance(returned, Result) and returned.pending is not None
    last = _wait_for(target, PROPAGATION_SECONDS if is_pending else _SHORT_WAIT_SECONDS, is_gone)
    return Result() if is_gone(last) else Result(pending=True)


def _wait_for(target: Target, limit: float, is_settled: Callable[[_Lookup], bool]) -> _Lookup:
    """Repeats `find`, for at most a third of the time that is left beyond 5 seconds. A prompt service never waits."""
    request, started_at = target.request, time.time()
    left = request.deadline.timestamp() - started_at - LAST_ATTEMPT_SECONDS
    allowed = min(limit, left / 3) if request._may_wait else 0

    paused = 0.0
    while True:
        last = replace(_look_up(target), is_prompt=paused == 0)
        if is_settled(last):
            return last

        # A test may have replaced `sleep`, or stopped the clock and with it the service.
        elapsed = time.time() - started_at
        waited = max(elapsed, paused)
        if waited >= allowed or (paused > 0 and elapsed == 0):
            return replace(last, is_overdue=waited >= limit)

        pause = min(paused + _FIRST_PAUSE_SECONDS, _MAX_PAUSE_SECONDS, allowed - waited)
        time.sleep(pause)
        paused += pause


def _look_up(target: Target) -> _Lookup:
    try:
        return _Lookup(existing=target.find_once())
    except Exception as error:
        return _Lookup(error=error)


def _is_own_or_failed(last: _Lookup) -> bool:
    return last.is_own or last.error is not None


def _describe_error(error: Exception) -> str:
    return mask_secrets(str(error) if isinstance(error, RequestError) else f"{type(error).__name__}: {error}")
