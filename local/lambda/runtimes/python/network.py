"""Runs before a function's code. Routes its connections as `Network` in function-definition.ts describes, and rejects
those that would reach AWS by accident. The table in network.cjs has the rules.

Every Python client connects through `socket` and encrypts with `ssl`. Programs that the function starts are not
affected.
"""

from __future__ import annotations

import errno
import json
import os
import re
import socket
import ssl
import time
from urllib.parse import urlsplit

# Linux abandons a connection attempt after six retransmissions, which takes 127 seconds.
CONNECT_TIMEOUT_SECONDS = 127

# `getaddrinfo` also takes the name of a service as its port.
SERVICE_PORTS = {"http": "80", "www": "80", "https": "443"}

phrases = json.loads(os.environ["CUSTOM_RESOURCE_KIT_PHRASES"])
network = json.loads(os.environ["CUSTOM_RESOURCE_KIT_NETWORK"])
routes = network["routes"]
certificate = network.get("certificate")
hosts = {address.rpartition(":")[0] for address in routes}

original_getaddrinfo = socket.getaddrinfo
original_connect = socket.socket.connect


def reject_call_to_aws(host: object, port: object) -> None:
    name = normalize_name(host)
    if is_rejected(name, normalize_name(port)):
        # The AWS SDK would hide the message of an OSError.
        raise RuntimeError(describe_rejection(name))


def is_rejected(host: str, port: str) -> bool:
    api = next((api for api in network["awsApis"] if re.search(api["host"], host)), None)
    if api is None:
        return False
    if has_local_key():
        return True
    number = SERVICE_PORTS.get(port, port.lstrip("0"))
    # The AWS SDKs ignore an empty variable, too.
    if not os.environ.get("AWS_ENDPOINT_URL") or number not in map(str, api["ports"]):
        return False
    return not any(host == allowed or host.endswith(f".{allowed}") for allowed in list_endpoint_hosts())


def has_local_key() -> bool:
    return os.environ.get("AWS_ACCESS_KEY_ID") == "test" or "CUSTOM_RESOURCE_KIT_ROLE" in os.environ


def list_endpoint_hosts() -> list[str]:
    urls = [url for name, url in os.environ.items() if name.startswith("AWS_ENDPOINT_URL")]
    return [normalize_name(host) for host in map(try_parse_host, urls) if host]


def normalize_name(value: object) -> str:
    # `socket` also takes bytes.
    name = value.decode("latin-1") if isinstance(value, (bytes, bytearray)) else str(value)
    # DNS ignores case and a trailing dot: https://www.rfc-editor.org/rfc/rfc1034#section-3.1
    return name.lower().rstrip(".")


def try_parse_host(url: str) -> str | None:
    try:
        return urlsplit(url).hostname
    except ValueError:
        return None


def describe_rejection(host: str) -> str:
    if not os.environ.get("AWS_ENDPOINT_URL"):
        return (
            f"The function called {host}, but {phrases['noEmulator']}. "
            "Pass --endpoint URL, or set AWS_ENDPOINT_URL or AWS credentials in the function's environment."
        )
    message = (
        f"The function called {host} {phrases['bypassedEmulator']} its client ignores AWS_ENDPOINT_URL. "
        "Use boto3 1.28 or later, or pass the endpoint to the client."
    )
    if has_local_key():
        return message
    return (
        f"{message} To allow this host, name it in any AWS_ENDPOINT_URL_ variable: "
        f"--env AWS_ENDPOINT_URL_1=https://{host}"
    )


def getaddrinfo(host, port, *args, **kwargs):
    if f"{host}:{port}" in routes:
        # Keep the host name, so that `connect` can look up its route.
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (host, port))]
    reject_call_to_aws(host, port)
    return original_getaddrinfo(host, port, *args, **kwargs)


def connect(self, address):
    if not isinstance(address, tuple):
        return original_connect(self, address)
    route = routes.get(f"{address[0]}:{address[1]}")
    if route is None:
        # `connect` resolves a host name without `getaddrinfo`.
        reject_call_to_aws(address[0], address[1])
        return original_connect(self, address)
    if route != "nowhere":
        host, _, port = route.rpartition(":")
        return original_connect(self, (host, int(port)))
    timeout = self.gettimeout()
    if timeout is not None and timeout < CONNECT_TIMEOUT_SECONDS:
        time.sleep(timeout)
        raise socket.timeout("timed out")
    time.sleep(CONNECT_TIMEOUT_SECONDS)
    raise TimeoutError(errno.ETIMEDOUT, os.strerror(errno.ETIMEDOUT))


def connect_ex(self, address):
    try:
        self.connect(address)
        return 0
    except OSError as error:
        return error.errno or errno.EAGAIN


def trust_certificate(wrap):
    def wrapped(self, *args, **kwargs):
        if certificate is not None and kwargs.get("server_hostname") in hosts:
            self.load_verify_locations(cadata=certificate)
        return wrap(self, *args, **kwargs)

    return wrapped


socket.getaddrinfo = getaddrinfo
socket.socket.connect = connect
socket.socket.connect_ex = connect_ex
ssl.SSLContext.wrap_socket = trust_certificate(ssl.SSLContext.wrap_socket)
ssl.SSLContext.wrap_bio = trust_certificate(ssl.SSLContext.wrap_bio)
