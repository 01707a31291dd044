"""Records the things that a request creates, cleans up if it fails, and builds the response."""

from __future__ import annotations

import traceback
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ._context import Context
from ._deadline import DeadlineExceeded, compute_deadline, interrupt_at
from ._failure import RequestError, log
from ._request import Result
from ._response import Response, build_success
from ._update import IN_A_ROLLBACK, describe_same_id, describe_spared_thing
from ._wire import NOTHING_CREATED, UNKNOWN, split_physical_id

FAILURES = (Exception, DeadlineExceeded, SystemExit)

# The same words as in lambda/shared/protocol/last-response.ts.
_UNEXPECTED = (
    "cdk-custom-resource-kit could not process the request. Look for a property that is deeply nested or was edited "
    "manually. If there is none, report this as a bug."
)


class Outcome:
    def __init__(self, context: Context) -> None:
        self._context, self._event, self._current_id = context, context.event, context.current_id
        self._functions, self._named = context.functions, context.named
        self.created: list[str] = []
        """The IDs of the things that a failure deletes. In an Update, this request is known to have created them."""
        self.spared: list[str] = []
        """The last is the ID of a thing that `create` may have adopted, which the module never deletes."""
        self.has_begun = self._event.poll is not None
        """Whether `create` has been called."""
        self.is_found_by_name = False
        """Whether another library has generated the ID, and `read` finds its thing with the new properties."""

    def record(self, thing_id: str, *, is_new: bool) -> None:
        """Only a thing that is known to be new is deleted, as lambda/runtime/update/retained.ts explains.

        After a failed Create, CloudFormation sends the Delete for a valid ID, and so applies the removal policy. Only a
        named thing is known to be adopted, and that one stays.
        """
        if is_new or (self._event.request_type == "Create" and not self._named and self._try_to_format(thing_id)):
            self.created.append(thing_id)
        elif thing_id != self._current_id:
            self.spared.append(thing_id)

    def is_current(self, thing_id: str) -> bool:
        """The thing of a generated ID is found by its properties, so its old name is that same thing."""
        if thing_id == self._current_id or not self.is_found_by_name:
            return thing_id == self._current_id

        # The name need not be in `replace_on`. A new name that equals another old value looks the same.
        old_values = self._context.before.values.values()
        return thing_id.lower() in [value.lower() for value in old_values if isinstance(value, str)]

    def succeed(self, physical_id: str, result: Result) -> Response:
        if result.pending is not None and "poll" not in self._functions:
            raise RequestError("The request is pending, but the handler has no poll function. Register @handler.poll.")
        if result.outputs and not self._functions.keys() & {"update", "read"}:
            # Without the old thing's outputs, the resources that read them could not be rolled back.
            raise RequestError(
                "A handler with outputs needs a read function, because a rollback must return them again. "
                "Register @handler.read, and return ReadResult(outputs=...)."
            )
        is_new = split_physical_id(physical_id)[0] in self.created
        return build_success(self._event, physical_id, result, self._context.definition.outputs, is_new=is_new)

    def fail(self, error: BaseException) -> Response:
        """A failed Update keeps its ID, because another ID has cost users the original thing (aws/aws-cdk#19188)."""
        reasons = [self._context.report(error)]
        if same_id := next(filter(self.is_current, self.created), None):
            reasons.append(describe_same_id(same_id, self._context.wanted, self._context.before))
            reasons += [IN_A_ROLLBACK] if self.is_found_by_name else []
        created = [one for one in dict.fromkeys(reversed(self.created)) if not self.is_current(one)]
        physical_id: str | None = self._event.physical_id
        if self._event.request_type == "Create":
            # Without an ID, the responder reports that nothing was created. The error may be "already exists".
            # A named handler has recorded whatever it was creating.
            physical_id = None if isinstance(error, Exception) or self._named else UNKNOWN
            if created and (valid_id := self._try_to_format(created[0])):
                # CloudFormation sends a Delete for this one.
                physical_id, created = valid_id, created[1:]
        if "delete" in self._functions:
            reasons += filter(None, map(self._clean_up, created))
            if self.spared:
                reasons.append(describe_spared_thing(self.spared[-1], suggests_checkpoint=not self._named))
        return {"Status": "FAILED", "PhysicalResourceId": physical_id, "Reason": " ".join(reasons)}

    def find_created_id(self) -> str | None:
        """Without an ID, the responder reports that nothing was created."""
        reported_id = self._try_to_format(self.created[-1]) if self.created else None
        return reported_id or (UNKNOWN if self.has_begun else None)

    def _try_to_format(self, thing_id: str) -> str | None:
        if self._event.poll:
            return self._event.poll.physical_id
        try:
            return self._context.wanted.format_physical_id(thing_id)
        except RequestError:
            return None

    def _clean_up(self, thing_id: str) -> str:
        """Deletes a thing that CloudFormation will not know of. Returns a sentence, because no event shows it."""
        self._context.deadline = compute_deadline(self._context.lambda_context)
        try:
            with interrupt_at(self._context.deadline):
                request = replace(self._context.build_request(thing_id), request_type="Delete")
                returned = self._functions["delete"](request)
        except FAILURES as error:
            reason = self._context.report(error)
            return f'"{thing_id}" could not be deleted, and may be orphaned: {reason}'
        if isinstance(returned, Result) and returned.pending is not None:
            return f'"{thing_id}" is still being deleted. Deploy again only when it is gone.'
        # A named handler records a thing before creating it, so there may have been none.
        return "" if self._named else f'delete was called for the new "{thing_id}".'


def fail_unexpectedly(error: BaseException, request: Mapping[str, Any], outcome: Outcome | None) -> Response:
    """The last catch. It shows neither a property nor the error's message, because masking may be what has failed."""
    with suppress(Exception):
        log.error("%s\n%s%s", _UNEXPECTED, "".join(traceback.format_tb(error.__traceback__)), type(error).__name__)

    physical_id = request.get("PhysicalResourceId")
    if request["RequestType"] == "Create":
        physical_id = outcome.find_created_id() if outcome else None
    elif request["RequestType"] == "Delete" and physical_id == NOTHING_CREATED:
        # The same error has probably failed the Create, and would now fail its rollback.
        return {"Status": "SUCCESS", "PhysicalResourceId": physical_id}
    return {"Status": "FAILED", "PhysicalResourceId": physical_id, "Reason": _UNEXPECTED}
