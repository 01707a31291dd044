"""A runtime for Python functions, which the local Lambda host starts in a child process.

It loads the handler and runs one event at a time. It behaves like Lambda's own Python runtimes, and has no special
cases for running locally. It imports only the standard library.

https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
https://docs.aws.amazon.com/lambda/latest/dg/python-handler.html
https://docs.aws.amazon.com/lambda/latest/dg/python-context.html
"""

import decimal
import http.client
import importlib
import json
import logging
import os
import sys
import time
import traceback

API = "/2018-06-01/runtime"


class RuntimeFault(Exception):
    """An error that the runtime itself raises about a function or its result, with Lambda's name for it."""

    def __init__(self, name, message, trace=None):
        super().__init__(message)
        self.name = name
        self.trace = trace


class LambdaContext:
    """https://docs.aws.amazon.com/lambda/latest/dg/python-context.html"""

    def __init__(self, headers):
        self.aws_request_id = headers["Lambda-Runtime-Aws-Request-Id"]
        self.invoked_function_arn = headers["Lambda-Runtime-Invoked-Function-Arn"]
        self.function_name = os.environ["AWS_LAMBDA_FUNCTION_NAME"]
        self.function_version = os.environ["AWS_LAMBDA_FUNCTION_VERSION"]
        self.memory_limit_in_mb = os.environ["AWS_LAMBDA_FUNCTION_MEMORY_SIZE"]
        self.log_group_name = os.environ["AWS_LAMBDA_LOG_GROUP_NAME"]
        self.log_stream_name = os.environ["AWS_LAMBDA_LOG_STREAM_NAME"]
        self.identity = None
        self.client_context = None
        self._deadline_ms = int(headers["Lambda-Runtime-Deadline-Ms"])

    def get_remaining_time_in_millis(self):
        return max(0, self._deadline_ms - int(time.time() * 1000))

    def log(self, message):
        sys.stdout.write(str(message))


class LogHandler(logging.Handler):
    """Writes log records in the format of Lambda's own handler. By default, these are warnings and errors."""

    request_id = ""

    def emit(self, record):
        moment = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(record.created))
        sys.stdout.write(
            f"[{record.levelname}]\t{moment}.{int(record.msecs):03d}Z\t{self.request_id}\t{self.format(record)}\n"
        )


def call(connection, method, path, body=None):
    connection.request(method, API + path, body)
    response = connection.getresponse()
    return response.headers, response.read()


def load_handler(name):
    module_name, dot, function_name = name.rpartition(".")
    if not dot:
        raise RuntimeFault(
            "Runtime.MalformedHandlerName", f"Bad handler '{name}': not enough values to unpack (expected 2, got 1)"
        )
    if module_name.split(".")[0] in sys.builtin_module_names:
        raise RuntimeFault(
            "Runtime.BuiltInModuleConflict", f"Cannot use built-in module {module_name} as a handler module"
        )
    try:
        module = importlib.import_module(module_name.replace("/", "."))
    except ImportError as error:
        raise RuntimeFault("Runtime.ImportModuleError", f"Unable to import module '{module_name}': {error}") from error
    except SyntaxError as error:
        trace = [f'  File "{error.filename}" Line {error.lineno}\n    {error.text}']
        raise RuntimeFault(
            "Runtime.UserCodeSyntaxError", f"Syntax error in module '{module_name}': {error}", trace
        ) from error
    if not hasattr(module, function_name):
        raise RuntimeFault("Runtime.HandlerNotFound", f"Handler '{function_name}' missing on module '{module_name}'")
    return getattr(module, function_name)


def describe_error(error):
    if isinstance(error, RuntimeFault):
        return error.name, error.trace or []
    frames = traceback.extract_tb(error.__traceback__)
    return type(error).__name__, traceback.format_list([tuple(f) for f in frames if f.filename != __file__])


def report(connection, path, error, request_id=""):
    """Logs the error, and reports it to Lambda. Carriage returns keep the trace in one log event."""
    name, trace = describe_error(error)
    head = f"[ERROR] {name}: {error}"
    entry = f"{head}\nTraceback (most recent call last):\n{''.join(trace)}" if trace else head
    sys.stdout.write(entry.replace("\n", "\r") + "\n")
    described = {"errorMessage": str(error), "errorType": name, "requestId": request_id, "stackTrace": trace}
    call(connection, "POST", f"{path}/error", json.dumps(described))


def to_number(value):
    """The AWS SDK returns DynamoDB's numbers as decimals."""
    if not isinstance(value, decimal.Decimal):
        raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")
    return int(value) if value == value.to_integral_value() else float(value)


def marshal(result):
    if isinstance(result, bytes):
        return result
    try:
        return json.dumps(result, default=to_number, ensure_ascii=False).encode("utf-8")
    except Exception as error:
        raise RuntimeFault("Runtime.MarshalError", f"Unable to marshal response: {error}") from error


def invoke_once(connection, handler):
    headers, body = call(connection, "GET", "/invocation/next")
    context = LambdaContext(headers)
    LogHandler.request_id = context.aws_request_id
    os.environ["_X_AMZN_TRACE_ID"] = headers["Lambda-Runtime-Trace-Id"] or ""
    path = f"/invocation/{context.aws_request_id}"
    try:
        result = marshal(handler(json.loads(body), context))
    except Exception as error:
        report(connection, path, error, context.aws_request_id)
    else:
        call(connection, "POST", f"{path}/response", result)


def main():
    logging.getLogger().addHandler(LogHandler())
    connection = http.client.HTTPConnection(os.environ["AWS_LAMBDA_RUNTIME_API"])
    try:
        handler = load_handler(os.environ["_HANDLER"])
    except Exception as error:
        report(connection, "/init", error)
        sys.exit(1)
    while True:
        invoke_once(connection, handler)


if __name__ == "__main__":
    main()
