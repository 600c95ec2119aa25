"""An account with a browser session, whose requests go to random nodes."""

import collections
import contextlib
import http.client
import json
import random
import time

from faults.waiting import Failed
from syncing.drive import ANSWER_SECONDS, Drive

RETRY_SECONDS = 180  # longer than a failover on a busy machine
SESSION_SECONDS = 90  # then the account signs in again, and leaves its old session to expire

Answer = collections.namedtuple("Answer", "headers body")


class Defect(Exception):
    """Wrong data, or an answer that no failover excuses."""


def require_equal(what, found, expected):
    """Raises Defect unless `found` has all items of the dictionary `expected`."""
    if wrong := [key for key in expected if found.get(key, "missing") != expected[key]]:
        raise Defect(f"{what}: wrong or missing: {wrong}")


class Account(Drive):
    def __init__(self, cluster):
        self.machines = cluster.machines
        self.session, self.signed_in_at = {}, None
        super().__init__(random.choice(self.machines).url, cluster.token)

    def sign_in(self):
        self.session = {}
        headers = {"Content-Type": "application/json"}
        answer = self.exchange("POST", "drive/session", json.dumps(self.account), headers)
        cookies = "; ".join(cookie.split(";")[0] for cookie in answer.headers.get_all("Set-Cookie"))
        self.session = {"Cookie": cookies, "X-CSRF-Token": json.loads(answer.body)["Csrf"]}
        self.signed_in_at = time.monotonic()

    def renew_session(self):
        if time.monotonic() - self.signed_in_at > SESSION_SECONDS:
            self.sign_in()

    def send(self, method, path, body=None, media_type="application/octet-stream"):
        return self.exchange(method, path, body, {"Content-Type": media_type}).body

    def exchange(self, method, path, body, headers):
        """Repeats a request that gets 503 or no answer. A repeated change may be refused: it may have taken effect."""
        headers = headers | ({"Authorization": "Bearer " + self.token} if self.token else self.session)
        deadline, may_be_refused = time.monotonic() + RETRY_SECONDS, False
        while time.monotonic() < deadline:
            machine = random.choice(self.machines)
            connection = http.client.HTTPConnection(machine.host, machine.port, timeout=ANSWER_SECONDS)
            with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
                connection.request(method, "/api/" + path, body, headers)
                response = connection.getresponse()
                answer = Answer(response.headers, response.read())
                if response.status < 300:
                    return answer
                if response.status != 503:
                    kind = Failed if may_be_refused and response.status < 500 else Defect
                    raise kind(f"{method} {path} at {machine.name}: {response.status} {answer.body}")
            may_be_refused = method != "GET"
            time.sleep(1)
        raise Failed(f"{method} {path}: no node has answered in {RETRY_SECONDS} s")

    def downloaded_tree(self):
        """Downloads all files, and returns their digests by path."""
        self.renew_session()
        self.digests.clear()
        return self.tree()
