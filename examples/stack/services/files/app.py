"""Answers every request with the name of the account that it runs as."""

import getpass
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


class Greeting(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"Hello from {getpass.getuser()}\n".encode())


HTTPServer(("127.0.0.1", int(sys.argv[1])), Greeting).serve_forever()
