"""Turns plain functions into the handler of a CloudFormation custom resource. It needs only the standard library.

The handler returns its result to the stack's responder, which responds to CloudFormation. The responder also does so
if the function crashes, and polls the function if its work is pending.
"""

from ._deadline import DeadlineExceeded
from ._handler import Handler
from ._named_handler import NamedHandler
from ._request import Found, ReadResult, Request, Result

__all__ = ["DeadlineExceeded", "Found", "Handler", "NamedHandler", "ReadResult", "Request", "Result"]
