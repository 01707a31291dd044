"""Run before a function's own code: leads its connections as local/lambda/function-definition.ts says.

Every client of Python's connects by `socket`, and encrypts by `ssl`; programs that the function starts do not.
"""
import errno
import json
import os
import re
import socket
import ssl
import time

# Linux gives a connection up when its sixth repetition was not answered either, 127 seconds after the first.
CONNECT_TIMEOUT_SECONDS = 127

# https://docs.aws.amazon.com/general/latest/gr/rande.html
AWS_HOST = re.compile(r"\.(amazonaws\.com(\.cn)?|api\.aws)$")

network = json.loads(os.environ["CUSTOM_RESOURCE_KIT_NETWORK"])
routes = network["routes"]
certificate = network.get("certificate")
hosts = {address.rpartition(":")[0] for address in routes}

original_getaddrinfo = socket.getaddrinfo
original_connect = socket.socket.connect


def getaddrinfo(host, port, *args, **kwargs):
    if f"{host}:{port}" in routes:
        # By its name: `connect` knows the way.
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (host, port))]
    # With credentials of its user's, a function may call AWS itself.
    if isinstance(host, str) and AWS_HOST.search(host) and os.environ.get("AWS_ACCESS_KEY_ID") == "test":
        if "AWS_ENDPOINT_URL" in os.environ:
            why = "and not the emulator: this client does not read AWS_ENDPOINT_URL, as boto3 does from 1.28 on; give it the endpoint"
        else:
            why = "and nothing plays AWS here: name an emulator by --endpoint URL (AWS_ENDPOINT_URL), or give credentials to call AWS itself"
        # No OSError: AWS's SDK would hide its text, and try again.
        raise RuntimeError(f"{host} was called, {why}")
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


def trusting(wrap):
    def wrapped(self, *args, **kwargs):
        if certificate is not None and kwargs.get("server_hostname") in hosts:
            self.load_verify_locations(cadata=certificate)
        return wrap(self, *args, **kwargs)

    return wrapped


socket.getaddrinfo = getaddrinfo
socket.socket.connect = connect
socket.socket.connect_ex = connect_ex
ssl.SSLContext.wrap_socket = trusting(ssl.SSLContext.wrap_socket)
ssl.SSLContext.wrap_bio = trusting(ssl.SSLContext.wrap_bio)
