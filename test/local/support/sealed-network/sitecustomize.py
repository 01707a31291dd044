"""Replaces the socket layer. Python imports a module of this name before it runs any other code."""

import os
import socket
from typing import Any

real_getaddrinfo = socket.getaddrinfo
real_connect = socket.socket.connect


def expect_loopback(host: object, port: object) -> None:
    if host != "127.0.0.1":
        raise RuntimeError(f"The sealed network has stopped a call to {host}:{port}.")


def getaddrinfo(host: Any, port: Any, *args: Any, **kwargs: Any) -> Any:
    expect_loopback(host, port)
    return real_getaddrinfo(host, port, *args, **kwargs)


def connect(self: socket.socket, address: Any) -> None:
    expect_loopback(address[0], address[1])
    real_connect(self, address)


socket.getaddrinfo = getaddrinfo
socket.socket.connect = connect
socket.socket.connect_ex = connect
os.environ["IS_NETWORK_SEALED"] = "true"
