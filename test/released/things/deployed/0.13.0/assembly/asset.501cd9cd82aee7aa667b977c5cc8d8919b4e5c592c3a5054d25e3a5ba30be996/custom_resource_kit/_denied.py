"""Retries a call while a new permission propagates, as lambda/shared/denied.ts does.

https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot.html#troubleshoot_general_eventual-consistency
"""

from __future__ import annotations

import os
import re
import time
from collections.abc import Callable
from typing import TypeVar

from ._failure import log, read_scalar

T = TypeVar("T")

PROPAGATION_SECONDS = 90
LAST_ATTEMPT_SECONDS = 5  # The last attempt starts this long before the deadline, so that its error is reported.
_MAX_PAUSE_SECONDS = 8

_DENIED = re.compile(r"denied|unauthori[sz]ed|notauthori[sz]ed|authorizationerror|forbidden|^40[13]$", re.IGNORECASE)
# No new permission overrides an explicit deny, or S3 Object Lock.
_FINAL = re.compile(r"explicit deny|object lock|WORM protected", re.IGNORECASE)

_LOCAL_ROLE_VARIABLE = "CUSTOM_RESOURCE_KIT_ROLE"  # Set if the function has its role from an emulator.


def retry_while_denied(call: Callable[[], T], deadline: float, *, is_local: bool) -> T:
    """Locally, the pauses are only counted, so that a test sees every attempt without waiting."""
    paused, pause = 0, 1
    while True:
        try:
            return call()
        except Exception as error:
            has_time = is_local or time.time() + pause <= deadline - LAST_ATTEMPT_SECONDS
            if not (_may_be_allowed_later(error) and has_time and paused + pause <= PROPAGATION_SECONDS):
                raise
        log.warning("Access is denied. Retrying, because a new policy takes time to propagate.")
        time.sleep(0 if is_local else pause)
        paused, pause = paused + pause, min(pause * 2, _MAX_PAUSE_SECONDS)


def _may_be_allowed_later(error: Exception) -> bool:
    """boto3 has the code in `response`. For a response without a body, the code is the HTTP status."""
    if _LOCAL_ROLE_VARIABLE in os.environ:  # In an emulator, a policy applies at once.
        return False
    response = getattr(error, "response", None)
    code = response.get("Error", {}).get("Code") if isinstance(response, dict) else type(error).__name__
    # The errors of OpenSearch's client have only a status.
    statuses = (read_scalar(error, "status_code"), read_scalar(error, "statusCode"))
    is_denied = bool(_DENIED.search(str(code))) or 403 in statuses
    return is_denied and not _FINAL.search(str(error))
