"""Sends the secret outputs of a poll to CloudFormation, because Step Functions stores what the function returns."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Mapping
from typing import Any

from ._deadline import DeadlineExceeded, interrupt_at
from ._failure import log
from ._response import Response
from ._wire import write_canonical_json

_BUDGET_SECONDS = 10  # A VPC may have no route to S3.
_PAUSES_SECONDS = (0, 0.4, 0.8)


def send_secret_outputs(response: Response, request: Mapping[str, Any], expires_at: float, context: Any) -> bool:
    """Returns whether the response was delivered. Half of the remaining time stays for the responder to do so.

    :param expires_at: when CloudFormation stops waiting
    """
    if not (response.get("NoEcho") and response.get("Data")):
        return False

    copied = {name: request[name] for name in ("RequestId", "StackId", "LogicalResourceId")}
    body = write_canonical_json(response | copied).encode()
    remaining_seconds = min(context.get_remaining_time_in_millis() / 1000, expires_at - time.time())
    seconds = min(_BUDGET_SECONDS, remaining_seconds / 2)

    # The timeout of a socket applies to each of the host's addresses, so it does not limit the whole.
    with contextlib.suppress(DeadlineExceeded), interrupt_at(time.time() + seconds):
        for pause in _PAUSES_SECONDS:
            time.sleep(pause)
            if _put(request["ResponseURL"], body, seconds / len(_PAUSES_SECONDS)):
                return True

    log.warning("The function could not send the secret outputs itself, so Step Functions stores them.")
    return False


def _put(url: str, body: bytes, timeout: float) -> bool:
    # These are loaded late, to keep them out of the function's cold start.
    from urllib.error import HTTPError
    from urllib.request import Request, urlopen

    try:
        # The URL is signed for an empty content type.
        urlopen(Request(url, body, {"Content-Type": ""}, method="PUT"), timeout=timeout).close()
    except HTTPError as error:
        error.close()
        log.warning("The response was not delivered: the PUT failed with status %d.", error.code)
        return False
    except Exception as error:
        # A message may quote the URL.
        log.warning("The response was not delivered: %s. The function may have no route to S3.", type(error).__name__)
        return False
    return True
