"""Random passwords in what requests sends to a server on the loopback interface."""

import json
import random
import re
import string
from base64 import b64encode
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from urllib.parse import quote

import pytest
import requests
from custom_resource_kit._secrets import _mask_credentials, mask_secrets, register_secret

START, END = "n3Rt8WcJ", "h6Yp"  # Each password begins and ends with these, which no URL changes.
PIECES = [*string.punctuation, *" '\\%aF0éÿ€😀", "%41", "%c3", "%25", "%2b"]


class Echo(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response_only(401)
        self.send_header("Content-Type", "text/plain")
        self.end_headers()
        self.wfile.write(self.headers.get("Authorization", self.path).encode())


@pytest.fixture
def url() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Echo) as server:
        Thread(target=server.serve_forever, args=(0.01,)).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def send(url: str, **options: object) -> requests.Response:
    with requests.Session() as session:
        session.trust_env = False
        return session.get(url, **options)


def list_urls(url: str, password: str) -> Iterator[str]:
    for response in (
        send(f"{url}/?key={password}"),
        send(f"{url}/{password}"),
        send(f"{url}/{quote(password)}"),
        send(url, params={"key": password}),
    ):
        with pytest.raises(requests.HTTPError) as caught:
            response.raise_for_status()
        yield from (str(caught.value), response.text)


def list_headers(url: str, password: str) -> Iterator[str]:
    for user in ("a", "ab", "abc"):
        yield f"Basic {b64encode(f'{user}:{password}'.encode()).decode()}"
        # requests rejects any other string.
        is_latin = max(password) <= "ÿ"
        yield send(url, auth=(user, password if is_latin else password.encode())).text


def test_a_random_password_is_masked_in_the_urls_and_basic_headers_of_requests(url: str) -> None:
    generator = random.Random(1)
    for index in range(60):
        # The forms of earlier passwords are still registered, and must not help.
        password = f"{index}{START}{''.join(generator.choices(PIECES, k=generator.randrange(11)))}{END}{index}"
        register_secret(password)

        for sent in list_urls(url, password):
            # repr escapes a single quote only if the string has a double quote.
            printed = "\n".join([sent, repr(f'"{sent}'), json.dumps(repr(f'"{sent}'))])
            assert not re.search(f"{START}|{END}", mask_secrets(printed) + _mask_credentials(printed)), password
        for header in list_headers(url, password):
            # What remains is the user's name, and a character at each end that has only some bits of the password.
            assert re.fullmatch(r"Basic \w{3,6}\*\*\*(\w==?)?", _mask_credentials(header)), password


@pytest.mark.parametrize(
    ("secret", "line", "shown"),
    [
        ("elm^é 1", "%20a=%65lm%5e%C3%A9%201%20", "%20a=***%20"),
        ("elm^1", "%ff%zz😀%elm%5E1%", "%ff%zz😀%***%"),
        ("elm^", "%5Eelm%5E", "%5E***"),
        ("~~~~~~", "a=fn5%2Bfn5%2B", "a=***"),
        ("elm-1", "YTplbG0tMQ==", "YTp***Q=="),
        ("Admin#2027", "The Admin", "The Admin"),
        ("Tð¬!", "The VPCs", "The VPCs"),  # Its base64 begins with that word.
    ],
)
def test_an_encoded_secret_is_masked_and_nothing_else(secret: str, line: str, shown: str) -> None:
    register_secret(secret)

    assert mask_secrets(line) == shown
