"""A client of one node, and the people of the drive."""

import collections
import contextlib
import http.client
import json
import random
import urllib.parse

from faults.waiting import Failed

ANSWER_SECONDS = 120
FILES = "/api/drive/files/"
PASSWORD = "the password of all people here"

Answer = collections.namedtuple("Answer", "status headers body")


def noise(name, size):
    """Returns bytes that look random, and are the same for the same name."""
    return random.Random(name).randbytes(size)


def file_url(path):
    """The path begins with the name of its space."""
    return FILES + urllib.parse.quote(path)


def expect(what, found, wanted):
    if found != wanted:
        raise Failed(f"{what}: {found!r:.1000}, not {wanted!r:.300}")


class Web:
    """Sends the same headers with each request."""

    def __init__(self, url, headers=None):
        self.url, self.headers = url, headers or {}

    def sending(self, headers):
        return Web(self.url, self.headers | headers)

    def bearer(self, token):
        return self.sending({"Authorization": "Bearer " + token})

    def attempt(self, method, path, body=None, headers=None):
        address = urllib.parse.urlparse(self.url).netloc
        with contextlib.closing(http.client.HTTPConnection(address, timeout=ANSWER_SECONDS)) as connection:
            connection.request(method, path, body, self.headers | (headers or {}))
            answer = connection.getresponse()
            return Answer(answer.status, answer.headers, answer.read())

    def send(self, method, path, body=None, headers=None):
        """Fails unless the request succeeds."""
        answer = self.attempt(method, path, body, headers)
        if answer.status >= 400:
            raise Failed(f"{method} {path}: {answer.status} {answer.body[:500]}")
        return answer

    def read(self, path):
        return self.send("GET", path).body

    def ask(self, method, path, **members):
        """Sends and returns JSON."""
        headers = {"Accept": "application/json"} | ({"Content-Type": "application/json"} if members else {})
        body = self.send(method, path, json.dumps(members) if members else None, headers).body
        return body and json.loads(body)

    def write(self, path, data, headers=None):
        self.send("PUT", file_url(path), data, headers)

    def sign_in(self, name, **members):
        """Returns a browser that has signed in."""
        document = json.dumps({"Name": name, "Password": PASSWORD} | members)
        answer = self.send("POST", "/api/drive/session", document, {"Content-Type": "application/json"})
        cookies = "; ".join(cookie.split(";")[0] for cookie in answer.headers.get_all("Set-Cookie"))
        return self.sending({"Cookie": cookies, "X-CSRF-Token": json.loads(answer.body)["Csrf"]})


class Person:
    """A new account, with a browser and an app password."""

    def __init__(self, stranger, admin, name):
        invitation = admin.ask("POST", "/api/admin/accounts", Name=name, DisplayName=name.title())["Url"]
        stranger.ask("POST", "/api/drive/password-link", Token=invitation.split("#")[1], Password=PASSWORD)
        self.name = name
        self.browser = stranger.sign_in(name)
        self.app_password = self.credential("app-password")["Secret"]

    def credential(self, kind, **members):
        return self.browser.ask("POST", "/api/drive/account/credentials", Kind=kind, Name=kind, **members)

    def share(self, path, **members):
        space, path = path.split("/", 1)
        return self.browser.ask("POST", "/api/drive/shares", Space=space, Path=path, **members)
