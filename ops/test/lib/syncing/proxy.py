"""A load balancer between the clients and the nodes, which can fail in the middle of a request."""

import collections
import contextlib
import http.client
import http.server
import itertools
import threading
import urllib.parse

from syncing.drive import ANSWER_SECONDS

Request = collections.namedtuple("Request", "method path node status")

# Where the network fails. It stays down until the next call of reset().
IN_REQUEST = "in the request"
BEFORE_ANSWER = "before the answer"
IN_ANSWER = "in the answer"
FAULTS = [IN_REQUEST, BEFORE_ANSWER, IN_ANSWER]


class Proxy(http.server.ThreadingHTTPServer):
    """Sends each request to the next node."""

    def __init__(self, urls):
        super().__init__(("127.0.0.1", 0), Handler)
        parts = [urllib.parse.urlparse(url) for url in urls]
        self.nodes = itertools.cycle(part.netloc for part in parts)
        self.url = f"http://127.0.0.1:{self.server_port}{parts[0].path}"
        self.lock = threading.Lock()
        self.reset()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def reset(self, before=lambda method, path: None):
        """`before` is called for one request at a time, with the decoded path. It returns one of FAULTS, or None."""
        with self.lock:
            self.before = before
            self.is_down = False
            self.requests = []

    def forward(self, handler):
        body = handler.rfile.read(int(handler.headers.get("Content-Length", 0)))
        path = urllib.parse.unquote(handler.path)
        with self.lock:
            handler.close_connection = self.is_down
            if self.is_down:
                return
            fault = self.before(handler.command, path)
            handler.close_connection = self.is_down = bool(fault)
            node, requests = next(self.nodes), self.requests
        with contextlib.closing(http.client.HTTPConnection(node, timeout=ANSWER_SECONDS)) as connection:
            connection.putrequest(handler.command, handler.path, skip_host=True, skip_accept_encoding=True)
            for name, value in handler.headers.items():
                connection.putheader(name, value)
            if fault == IN_REQUEST:
                if body:
                    connection.endheaders(body[: len(body) // 2])
                return
            connection.endheaders(body)
            answer = connection.getresponse()
            body = answer.read()
        requests.append(Request(handler.command, path, node, answer.status))
        if fault != BEFORE_ANSWER:
            handler.answer(answer, body, len(body) // 2 if fault else len(body))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def forward(self):
        self.server.forward(self)

    do_GET = do_PUT = do_POST = do_DELETE = do_PROPFIND = do_MKCOL = do_MOVE = forward

    def handle(self):
        with contextlib.suppress(ConnectionError):  # after a failure, the client aborts its other requests
            super().handle()

    def answer(self, answer, body, sent_bytes):
        self.send_response_only(answer.status)
        for name, value in answer.getheaders():
            if name.lower() not in ("connection", "keep-alive", "transfer-encoding", "content-length"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:sent_bytes])
