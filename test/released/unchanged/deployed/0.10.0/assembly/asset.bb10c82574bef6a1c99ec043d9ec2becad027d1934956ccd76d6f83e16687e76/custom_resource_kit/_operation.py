"""Calls the handler's functions for one request or poll, and cleans up if they fail."""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timezone
from functools import cached_property
from typing import Any

from ._deadline import DeadlineExceeded, compute_deadline, interrupt_at
from ._event import Event, Poll
from ._failure import RequestError, ResultError, log, report_failure
from ._identity import Identity, ReplaceOn, compute_identity, list_changes
from ._request import ReadResult, Request, Result
from ._response import Response, build_success, expect_result, find_id
from ._returned_id import choose_id
from ._secrets import mask_secrets
from ._update import (
    LastUpdates,
    describe_missing_thing,
    describe_same_id,
    describe_spared_thing,
    fail_unless_rollback,
    needs_new_thing,
)
from ._wire import NOTHING_CREATED, UNKNOWN, split_physical_id

_FAILURES = (Exception, DeadlineExceeded, SystemExit)
_LOCAL_VARIABLE = "CUSTOM_RESOURCE_KIT_PROJECT"  # Local deployments set it.


@dataclass(frozen=True)
class Definition:
    """What a handler has declared, and what it remembers between requests."""

    properties: object
    replace_on: ReplaceOn
    functions: dict[str, Callable[[Request[Any]], object]] = field(default_factory=dict)
    last_updates: LastUpdates = field(default_factory=LastUpdates)


class Operation:
    def __init__(self, definition: Definition, event: Event, lambda_context: Any) -> None:
        self._definition, self._functions = definition, definition.functions
        self._event, self._lambda_context = event, lambda_context
        self._current_id = split_physical_id(event.physical_id)[0]
        self._deadline = compute_deadline(lambda_context, event.expires_at)
        self._created: list[str] = []
        """The IDs of the things that a failure deletes. In an Update, this request is known to have created them."""
        self._spared: str | None = None
        """The ID of a thing that `create` may have adopted, which the module never deletes."""
        if event.poll and event.request_type != "Delete":
            self._record(split_physical_id(event.poll.physical_id)[0], is_new=event.poll.is_new)

    def run(self) -> Response:
        try:
            if time.time() >= self._deadline:
                # CloudFormation has stopped waiting, so it would never delete what this request creates.
                raise RequestError("The request arrived too late to be handled. Increase the service timeout.")
            with interrupt_at(self._deadline):
                return self._dispatch()
        except _FAILURES as error:
            return self._fail(error)

    def _dispatch(self) -> Response:
        if self._event.poll:
            return self._poll(self._event.poll)
        if self._event.request_type == "Delete":
            return self._delete()
        if self._event.request_type == "Create":
            self._validate()
            return self._create()
        return self._update()

    def _validate(self) -> None:
        replace_on = self._definition.replace_on
        required = ["create", *(["update"] if replace_on != "all" else []), *(["delete"] if replace_on else [])]
        if missing := [name for name in required if name not in self._functions]:
            raise RequestError(
                f"The handler has no {' and no '.join(missing)} function. Register @handler.apply, or @handler.create "
                "and @handler.update. With replace_on, also register @handler.delete."
            )
        if self._wanted.issues:
            issues = "; ".join(self._wanted.issues)
            raise RequestError(f"The properties of {self._event.resource_type} are invalid: {issues}.")
        if self._wanted.ignored:
            log.warning("The handler's type does not declare %s.", ", ".join(self._wanted.ignored))

    def _create(self) -> Response:
        absent_id = self._find_absent_id()
        thing_id, returned = self._call_create(self._created)
        self._record(thing_id, is_new=thing_id in (*self._created, absent_id, self._current_id))
        if thing_id == self._current_id:
            raise RequestError(f'{self._name("create")} returned "{thing_id}", the ID of the thing to be replaced.')
        return self._succeed(self._wanted.format_physical_id(thing_id), expect_result(self._name("create"), returned))

    def _find_absent_id(self) -> str | None:
        """Returns the default ID of a replacement, if `read` finds no thing under it.

        A `read` that has called `owns` also returns `None` for an unmarked thing, which `create` may then adopt.
        """
        if self._event.request_type == "Create" or "read" not in self._functions:
            return None
        # A handler that has chosen the current ID will choose the next, and may have no permission to read another.
        if self._before.is_shown_by(self._event.physical_id) and self._current_id != self._before.default_id:
            return None
        default_id = self._wanted.default_id
        try:
            # S3 denies the lookup of a missing key. Retries would use up the time that `create` needs.
            request = replace(self._build_request(default_id), _may_retry=False)
            return default_id if self._call_read(request) is None and not request._tested_marks else None
        except Exception as error:
            log.info('Cannot determine whether "%s" exists already: %s', default_id, mask_secrets(repr(error)))
            return None

    def _record(self, thing_id: str, *, is_new: bool) -> None:
        """Only a thing that is known to be new is deleted, as lambda/runtime/update/retained.ts explains.

        After a failed Create, CloudFormation sends the Delete for a valid ID, and so applies the removal policy.
        """
        if is_new or (self._event.request_type == "Create" and self._try_to_format(thing_id)):
            self._created.append(thing_id)
        elif thing_id != self._current_id:
            self._spared = thing_id

    def _call_create(self, checkpoints: list[str]) -> tuple[str, object]:
        """Returns the new thing's ID, and the function's result."""
        request = replace(self._build_request(self._wanted.default_id), _checkpoints=checkpoints)
        returned = self._functions["create"](request)
        return find_id(returned) or (checkpoints or [request.physical_resource_id])[-1], returned

    def _update(self) -> Response:
        is_rollback = self._definition.last_updates.begin(self._event)
        self._validate()
        if needs_new_thing(self._wanted, self._before, self._read, is_rollback=is_rollback):
            return self._create()

        try:
            return self._update_current(is_rollback=is_rollback)
        except ResultError as error:
            fail_unless_rollback(self._event, error, is_rollback=is_rollback)
            return self._succeed(self._event.physical_id, Result())

    def _update_current(self, *, is_rollback: bool) -> Response:
        result = self._change(is_rollback=is_rollback)
        returned_id = find_id(result) or self._current_id
        thing_id = choose_id(self._wanted, self._before, returned_id, self._functions, is_rollback=is_rollback)
        if thing_id != self._current_id:
            try:
                return self._succeed(self._wanted.format_physical_id(thing_id), result)
            except ResultError as error:
                raise ResultError(f'{error} The old ID stays, so "{thing_id}" may be orphaned.') from None

        response = self._succeed(self._event.physical_id, result)
        if not is_rollback:
            self._definition.last_updates.forget(self._event)
        return response

    def _change(self, *, is_rollback: bool) -> Result:
        """Makes the current thing match the properties."""
        if "update" not in self._functions:
            # Every change replaces the thing, so this is a rollback, or only the resource's timeout has changed.
            found = self._read(self._current_id, self._wanted) or ReadResult()
            return Result(outputs=found.outputs, no_echo=found.no_echo)
        # The thing existed before this request, so a checkpoint of `apply` only reports its ID.
        request = self._build_request(self._current_id)
        try:
            returned = self._functions["update"](request)
        except Exception as error:
            if not self._is_missing():
                raise
            if not is_rollback:
                return expect_result(self._name("create"), self._recreate(error))
            log.warning('"%s" seems to be gone, so there is nothing to roll back.', self._current_id)
            return Result()
        result = expect_result(self._name("update"), returned)
        if "apply" in self._functions and request._checkpoints and find_id(result) is None:
            return replace(result, physical_resource_id=request._checkpoints[-1])
        return result

    def _is_missing(self) -> bool:
        """Whether the thing was deleted outside the stack."""
        try:
            return "read" in self._functions and self._read(self._current_id, self._wanted) is None
        except Exception as error:
            # The error of `update` is the one that the user needs to see.
            report_failure(error, self._functions.values())
            return False

    def _recreate(self, error: Exception) -> object:
        """Creates a missing thing again, but only under its ID.

        `read` may be wrong, for example about a throttled call. So no checkpoint has the thing deleted, and another ID
        fails the Update, because it would make CloudFormation delete the original.
        """
        missing = describe_missing_thing(self._current_id)
        if self._current_id not in (self._wanted.default_id, *self._wanted.values.values()):
            raise RequestError(f"{report_failure(error, self._functions.values())} {missing}")
        checkpoints: list[str] = []
        try:
            thing_id, returned = self._call_create(checkpoints)
        except Exception as cause:
            if not checkpoints:
                raise
            raise RequestError(
                f'"{checkpoints[-1]}" was missing, and may now be half created. If it is, delete it before you deploy '
                f"again. {report_failure(cause, self._functions.values())}"
            ) from None
        if thing_id != self._current_id:
            name = self._name("create")
            raise RequestError(f'{missing} {name} returned another ID, "{thing_id}", which may be orphaned.')
        # If `read` does not find the new thing either, the old one was never missing.
        if expect_result(self._name("create"), returned).pending is None and self._is_missing():
            raise error
        log.warning('"%s" was gone, and has been created again.', thing_id)
        return returned

    def _delete(self) -> Response:
        self._definition.last_updates.forget(self._event)
        placeholder_id = self._event.placeholder_id
        name = "delete" if placeholder_id is None else "delete_unknown"
        if placeholder_id == NOTHING_CREATED or name not in self._functions:
            if placeholder_id == UNKNOWN and "delete" in self._functions:
                log.warning("The Create was interrupted. Without delete_unknown, what it has created is orphaned.")
            return self._respond_deleted(None)

        thing_id = self._wanted.default_id if placeholder_id else self._current_id
        try:
            returned = self._functions[name](self._build_request(thing_id))
        except Exception as error:
            # A cancelled Create with invalid properties has called no function, and this one may be unable to use them.
            if placeholder_id is None or not self._wanted.issues:
                raise
            log.warning(
                "delete_unknown raised an error for invalid properties: %s. "
                "If other code has run the Create, its thing may be orphaned.",
                mask_secrets(f"{type(error).__name__}: {error}"),
            )
            returned = None
        return self._respond_deleted(returned)

    def _poll(self, poll: Poll) -> Response:
        # A pending `delete_unknown` is polled with the placeholder ID.
        is_unknown = self._event.placeholder_id and poll.physical_id == self._event.physical_id
        thing_id = self._wanted.default_id if is_unknown else split_physical_id(poll.physical_id)[0]
        # A rollback may have restored older code, which has no `poll`.
        request = replace(self._build_request(thing_id), pending=poll.pending)
        returned = self._functions["poll"](request) if "poll" in self._functions else Result(pending=poll.pending)
        if self._event.request_type == "Delete":
            return self._respond_deleted(returned)
        if find_id(returned) not in (None, thing_id):
            raise RequestError(
                f'poll returned the ID "{find_id(returned)}" for "{thing_id}". It cannot choose an ID, so return it '
                "from the function that begins the work."
            )

        try:
            return self._succeed(poll.physical_id, expect_result("poll", returned))
        except ResultError as error:
            if poll.physical_id != self._event.physical_id:
                raise
            fail_unless_rollback(self._event, error, is_rollback=self._definition.last_updates.begin(self._event))
            return self._succeed(poll.physical_id, Result())

    def _read(self, thing_id: str, identity: Identity) -> ReadResult | None:
        return self._call_read(replace(self._build_request(thing_id), properties=identity.properties))

    def _call_read(self, request: Request[Any]) -> ReadResult | None:
        found = self._functions["read"](request) if "read" in self._functions else None
        if found is None or isinstance(found, ReadResult):
            return found
        raise ResultError(f"read must return a ReadResult or None, but returned {type(found).__name__}.")

    def _respond_deleted(self, returned: object) -> Response:
        """Only `pending` counts in the result of a Delete, so that a stray return value cannot block the stack."""
        pending = returned.pending if isinstance(returned, Result) and "poll" in self._functions else None
        return self._succeed(self._event.physical_id, Result(pending=pending))

    def _succeed(self, physical_id: str, result: Result) -> Response:
        if result.pending is not None and "poll" not in self._functions:
            raise RequestError("The request is pending, but the handler has no poll function. Register @handler.poll.")
        if result.outputs and not self._functions.keys() & {"update", "read"}:
            # Without the old thing's outputs, the resources that read them could not be rolled back.
            raise RequestError(
                "A handler with outputs needs a read function, because a rollback must return them again. "
                "Register @handler.read, and return ReadResult(outputs=...)."
            )
        return build_success(
            self._event, physical_id, result, is_new=split_physical_id(physical_id)[0] in self._created
        )

    def _fail(self, error: BaseException) -> Response:
        """A failed Update keeps its ID, because another ID has cost users the original thing (aws/aws-cdk#19188)."""
        reasons = [report_failure(error, self._functions.values())]
        if self._current_id in self._created:
            reasons.append(describe_same_id(self._current_id, self._wanted, self._before))
        created = [one for one in dict.fromkeys(reversed(self._created)) if one != self._current_id]
        physical_id: str | None = self._event.physical_id
        if self._event.request_type == "Create":
            # Without an ID, the responder reports that nothing was created. The error may be "already exists".
            physical_id = None if isinstance(error, Exception) else UNKNOWN
            if created and (valid_id := self._try_to_format(created[0])):
                # CloudFormation sends a Delete for this one.
                physical_id, created = valid_id, created[1:]
        if "delete" in self._functions:
            reasons += map(self._clean_up, created)
            reasons += [describe_spared_thing(self._spared)] if self._spared else []
        return {"Status": "FAILED", "PhysicalResourceId": physical_id, "Reason": " ".join(reasons)}

    def _try_to_format(self, thing_id: str) -> str | None:
        try:
            return self._event.poll.physical_id if self._event.poll else self._wanted.format_physical_id(thing_id)
        except RequestError:
            return None

    def _clean_up(self, thing_id: str) -> str:
        """Deletes a thing that CloudFormation will not know of. Returns a sentence, because no event shows it."""
        self._deadline = compute_deadline(self._lambda_context)
        try:
            with interrupt_at(self._deadline):
                returned = self._functions["delete"](replace(self._build_request(thing_id), request_type="Delete"))
        except _FAILURES as error:
            reason = report_failure(error, self._functions.values())
            return f'"{thing_id}" could not be deleted, and may be orphaned: {reason}'
        if isinstance(returned, Result) and returned.pending is not None:
            return f'"{thing_id}" is still being deleted.'
        return f'delete was called for the new "{thing_id}".'

    @cached_property
    def _wanted(self) -> Identity:
        return compute_identity(
            self._event, self._event.properties, self._definition.properties, self._definition.replace_on
        )

    @cached_property
    def _before(self) -> Identity:
        return compute_identity(
            self._event, self._event.old_properties, self._definition.properties, self._definition.replace_on
        )

    def _name(self, function: str) -> str:
        return "apply" if "apply" in self._functions else function

    def _build_request(self, thing_id: str) -> Request[Any]:
        event, is_update = self._event, self._event.request_type == "Update"
        return Request(
            request_type=event.request_type,
            request_id=event.request_id,
            stack_id=event.stack_id,
            logical_resource_id=event.logical_id,
            resource_type=event.resource_type,
            properties=self._wanted.properties,
            old_properties=self._before.properties if is_update and not self._before.issues else None,
            changed=list_changes(self._wanted.values, self._before.values) if is_update else (),
            physical_resource_id=thing_id,
            default_physical_resource_id=self._wanted.default_id,
            idempotency_token=event.idempotency_token,
            deadline=datetime.fromtimestamp(self._deadline, timezone.utc),
            lambda_context=self._lambda_context,
            _is_local=getattr(self._lambda_context, "is_local", False) is True or _LOCAL_VARIABLE in os.environ,
        )
