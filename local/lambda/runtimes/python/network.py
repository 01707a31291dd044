"""Runs before a function's code. Routes its connections as `Network` in function-definition.ts describes.

Every Python client connects through `socket` and encrypts with `ssl`. Programs that the function starts are not
affected.
"""

import errno
import json
import os
import re
import socket
import ssl
import time

# Linux abandons a connection attempt after six retransmissions, which takes 127 seconds.
CONNECT_TIMEOUT_SECONDS = 127

# https://docs.aws.amazon.com/general/latest/gr/rande.html
AWS_HOST = re.compile(r"\.(amazonaws\.com(\.cn)?|api\.aws)$")

phrases = json.loads(os.environ["CUSTOM_RESOURCE_KIT_PHRASES"])
network = json.loads(os.environ["CUSTOM_RESOURCE_KIT_NETWORK"])
routes = network["routes"]
certificate = network.get("certificate")
hosts = {address.rpartition(":")[0] for address in routes}

original_getaddrinfo = socket.getaddrinfo
original_connect = socket.socket.connect


def getaddrinfo(host, port, *args, **kwargs):
    if f"{host}:{port}" in routes:
        # Keep the host name, so that `connect` can look up its route.
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (host, port))]
    # A function may call the real AWS if the user has supplied credentials.
    has_local_key = os.environ.get("AWS_ACCESS_KEY_ID") == "test" or "CUSTOM_RESOURCE_KIT_ROLE" in os.environ
    if isinstance(host, str) and AWS_HOST.search(host) and has_local_key:
        if "AWS_ENDPOINT_URL" in os.environ:
            message = (
                f"The function called {host} {phrases['bypassedEmulator']} its client ignores AWS_ENDPOINT_URL. "
                "Use boto3 1.28 or later, or pass the endpoint to the client."
            )
        else:
            message = (
                f"The function called {host}, but {phrases['noEmulator']}. "
                "Pass --endpoint URL, or set AWS_ENDPOINT_URL or AWS credentials in the function's environment."
            )
        # The AWS SDK would hide the message of an OSError, and retry.
        raise RuntimeError(message)
    return original_getaddrinfo(host, port, *args, **kwargs)


def connect(self, address):
    route = routes.get(f"{address[0]}:{address[1]}") if isinstance(address, tuple) else None
    if route is None:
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
