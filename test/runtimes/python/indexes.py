"""Serves two package indexes on loopback, which hold different packages named `company-utils`, and prints their ports.

The public one is an HTTPS proxy that responds to every request itself. So an installer that is left to its default,
PyPI, gets the public package, and nothing leaves this machine. The private one requires the token, and lists no hashes.

Arguments: a folder for the proxy's certificates, and the token.
"""

import base64
import hashlib
import io
import ssl
import subprocess
import sys
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

FOLDER, TOKEN = sys.argv[1:]
WHEEL = "company_utils-1.0-py3-none-any.whl"


def build_wheel(origin):
    info = "company_utils-1.0.dist-info"
    files = {
        "company_utils.py": origin,
        f"{info}/METADATA": "Metadata-Version: 2.1\nName: company-utils\nVersion: 1.0\nRequires-Python: >=3.10\n",
        f"{info}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    files[f"{info}/RECORD"] = "".join(f"{name},,\n" for name in [*files, f"{info}/RECORD"])
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as wheel:
        for name, contents in files.items():
            wheel.writestr(name, contents)
    return buffer.getvalue()


def create_tls_context():
    def create_certificate(name, *options):
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", f"{name}.key"]
        command = ["openssl", "req", "-x509", *key, "-subj", f"/CN={name}", "-out", f"{name}.pem", *options]
        subprocess.run(command, cwd=FOLDER, check=True, capture_output=True)

    create_certificate("ca", "-addext", "keyUsage=keyCertSign")
    extensions = ["-addext", "subjectAltName=DNS:pypi.org", "-addext", "basicConstraints=CA:FALSE"]
    create_certificate("index", "-CA", "ca.pem", "-CAkey", "ca.key", *extensions)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{FOLDER}/index.pem", f"{FOLDER}/index.key")
    return context


class Public(BaseHTTPRequestHandler):
    wheel = build_wheel("public")
    fragment = f"#sha256={hashlib.sha256(wheel).hexdigest()}"
    tls = create_tls_context()

    def do_CONNECT(self):
        self.send_response(200)
        self.end_headers()
        with self.tls.wrap_socket(self.connection, server_side=True) as connection:
            Public(connection, self.client_address, self.server)

    def do_GET(self):
        if self.path == "/simple/company-utils/":
            self.respond(200, f'<!DOCTYPE html><a href="/{WHEEL}{self.fragment}">{WHEEL}</a>'.encode())
        elif self.path == f"/{WHEEL}":
            self.respond(200, self.wheel, "application/zip")
        else:
            self.respond(404)

    def do_HEAD(self):
        self.do_GET()

    def respond(self, status, body=b"", content_type="text/html"):
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close")
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    def log_message(self, *_):
        pass


class Private(Public):
    wheel = build_wheel("private")
    fragment = ""

    def do_GET(self):
        if self.headers["Authorization"] == "Basic " + base64.b64encode(f"user:{TOKEN}".encode()).decode():
            super().do_GET()
        else:
            self.respond(401)


servers = [ThreadingHTTPServer(("127.0.0.1", 0), handler) for handler in (Public, Private)]
for server in servers:
    threading.Thread(target=server.serve_forever, daemon=True).start()
print(*(server.server_port for server in servers), flush=True)
# The servers end with the process that started them.
sys.stdin.read()
