#!/usr/bin/env python3
"""Conformance client for the Cloudstrype protocols.

It follows cloudstrype.md and cloudstrype-accounts.md in src/site/markdown/reference.
Environment: BASE_URL (a single node); JWT, USERNAME, PASSWORD (an ordinary user); OTHER_JWT (a second user).
"Guess" marks what the original, which cloudstrype.md links, leaves open.
"""
import hashlib
import http.client
import json
import os
import re
import unittest
import uuid
from contextlib import closing
from urllib.parse import urlsplit

BASE = urlsplit(os.environ["BASE_URL"].rstrip("/"))
USERNAME, PASSWORD = os.environ["USERNAME"], os.environ["PASSWORD"]
USER, OTHER = ({"Authorization": "Bearer " + os.environ[name]} for name in ("JWT", "OTHER_JWT"))
ANONYMOUS = {}
DONE, REFUSED, HIDDEN = (200, 201, 204), (400, 401, 403), (403, 404)
ME, REST_AUTH = "/api/v1/me/", "/api/rest-auth/"
DIRECTORY_FIELDS = "uid name path mime created tags attrs"
FILE_FIELDS = DIRECTORY_FIELDS + " extension size md5 sha1 version versions chunks shared_with"


class Answer:
    """An HTTP answer. Every failed check shows the request, the status and the body."""

    def __init__(self, request, response):
        self.request, self.status = request, response.status
        self.headers, self.body = response.headers, response.read()

    def check(self, holds, wanted):
        if not holds:
            raise AssertionError(f"{self.request}: wanted {wanted}; got {self.status} {self.body[:600]!r}")
        return self

    def gives(self, status, body=None):
        self.check(self.status in ([status] if isinstance(status, int) else status), f"status {status}")
        return self if body is None else self.check(self.body == body, f"{len(body)} bytes, {body[:40]!r}")

    def has(self, name, pattern):
        found = self.headers.get(name, "")
        return self.check(re.match(pattern, found), f"{name} like {pattern!r}, not {found!r}")

    def mentions(self, text, wanted=True):
        return self.gives(DONE).check((text.encode() in self.body) == wanted, f"{text!r} present: {wanted}")

    def json(self, fields="", **values):
        self.gives(DONE).has("Content-Type", "application/json")
        try:
            found = json.loads(self.body)
        except ValueError:
            self.check(False, "JSON")
        self.check(all(name in found for name in fields.split()), "the fields " + fields)
        self.check(all(found.get(name) == value for name, value in values.items()), values)
        return found

    def first(self, *names):
        """Gives the value of a field whose name has to be guessed."""
        found = [self.json()[name] for name in names if name in self.json()]
        self.check(found, f"one of the fields {names}")
        return found[0]


def call(method, path, who=USER, body=None, headers=()):
    headers = {"Accept": "application/json, */*", **who, **dict(headers)}
    if isinstance(body, dict):
        body, headers["Content-Type"] = json.dumps(body), "application/json"
    connect = http.client.HTTPSConnection if BASE.scheme == "https" else http.client.HTTPConnection
    with closing(connect(BASE.netloc, timeout=5)) as connection:
        connection.request(method, BASE.path + path, body, headers)
        return Answer(f"{method} {path}", connection.getresponse())


def unique():
    return "c" + uuid.uuid4().hex[:12]


def upload(target, data, who=USER, head='name="file"; filename="b.txt"', **fields):
    parts = [(f'name="{name}"', value.encode()) for name, value in fields.items()] + [(head, data)]
    body = b"".join(b"--cut\r\nContent-Disposition: form-data; %s\r\n\r\n%s\r\n" % (label.encode(), value)
                    for label, value in parts) + b"--cut--\r\n"
    return call("POST", target, who, body, {"Content-Type": "multipart/form-data; boundary=cut"})


def log_in(password=PASSWORD):
    """Gives the headers of a new session. Guess: the CSRF token comes in Django's usual cookie."""
    answer = call("POST", REST_AUTH + "login/", ANONYMOUS, {"username": USERNAME, "password": password}).gives(200)
    answer.first("key", "token")
    cookies = dict(line.split(";")[0].split("=", 1) for line in answer.headers.get_all("Set-Cookie", []))
    answer.check("csrftoken" in cookies, f"a csrftoken cookie among {list(cookies)}")
    return {"Cookie": "; ".join(map("=".join, cookies.items())), "X-CSRFToken": cookies["csrftoken"]}


class PlannedServices(unittest.TestCase):
    def test_every_service_validates_the_token(self):
        forged = USER["Authorization"].rpartition(".")[0] + "." + OTHER["Authorization"].rpartition(".")[2]
        for path in "auth/user/me/", "filesystem/info?path=/&depth=1", f"chunk/{uuid.uuid4()}":
            for who in ANONYMOUS, {"Authorization": "Bearer nonsense"}, {"Authorization": forged}:
                call("GET", "/api/" + path, who).gives(401)

    def test_current_user(self):
        user = call("GET", "/api/auth/user/me/").mentions(USERNAME).first("id", "uid")
        call("GET", "/api/auth/me/").mentions(USERNAME)
        call("GET", f"/api/auth/user/{user}/").mentions(USERNAME)
        call("DELETE", f"/api/auth/user/{user}/", OTHER).gives(HIDDEN)

    def test_login(self):
        answer = call("POST", "/api/auth/login/", ANONYMOUS, {"username": USERNAME, "password": PASSWORD})
        if answer.status in (404, 405):
            self.skipTest("the login route is a guess")
        token = answer.first("token", "jwt", "access_token", "key")
        call("GET", "/api/auth/user/me/", {"Authorization": "Bearer " + token}).mentions(USERNAME)

    def test_registration(self):
        name = unique()  # Guess: the fields, and that registration may be closed.
        account = {"username": name, "email": name + "@example.org", "password": unique() * 2}
        answer = call("PUT", "/api/auth/user/", ANONYMOUS, account).gives(DONE + (401, 403))
        if answer.status in DONE:
            call("PUT", "/api/auth/user/", ANONYMOUS, account).gives((400, 409))
            call("DELETE", f"/api/auth/user/{answer.first('id', 'uid')}/").gives(HIDDEN)

    def test_filesystem(self):
        top, data = "/" + unique(), os.urandom(1_100_000)
        answer = upload("/api/filesystem/data", data, path=top + "/inner", name="b.txt")  # Guess: the part names.
        file = answer.first("id", "file_id", "uid")
        info, content = f"/api/filesystem/info/{file}", f"/api/filesystem/data/{file}"
        call("GET", content).gives(200, data)
        call("GET", info).mentions("b.txt").mentions(str(len(data)))
        call("GET", "/api/filesystem/info?path=/&depth=1").mentions(top[1:])
        call("GET", f"/api/filesystem/info?path={top}&depth=1").mentions("inner").mentions("b.txt", False)
        call("GET", f"/api/filesystem/info?path={top}&depth=2").mentions("b.txt")
        call("GET", f"/api/filesystem/info?path={top}/nope&depth=1").gives(404)
        call("POST", info, body={"attrs": {"colour": "teal"}}).gives(DONE)  # Guess: fields of the file object.
        call("POST", info, OTHER, {"attrs": {"colour": "red"}}).gives(HIDDEN)
        call("GET", info).mentions("teal")
        for path in info, content:
            call("GET", path, OTHER).gives(HIDDEN)
        upload("/api/filesystem/data", b"nameless", head='name="file"').gives(400)

    def test_chunks_as_multipart(self):
        for head in 'name="chunk"; filename="chunk"', 'filename="chunk"':
            data = os.urandom(5000)
            answer = upload("/api/chunk/", data, head=head, encryption="aes256-md5", durability="raid1(3)")
            path = "/api/chunk/" + answer.first("chunk_id", "id")
            call("GET", path).gives(200, data)
            call("GET", path, OTHER).gives(HIDDEN)
        upload("/api/chunk/", b"x", encryption="rot13").gives((400, 422))
        upload("/api/chunk/", b"x", durability="nonsense").gives((400, 422))

    def test_chunk_as_in_the_literal_example(self):
        body = (b"--foo\r\nContent-Disposition: name=encryption\r\n\r\naes256-md5\r\n"
                b"--foo\r\nContent-Disposition: name=durability\r\n\r\nraid1(3)\r\n--foo\r\n\r\nthe chunk")
        answer = call("POST", "/api/chunk/", USER, body, {"Content-Type": "multipart/form-data; boundary=--foo"})
        call("GET", "/api/chunk/" + answer.first("chunk_id", "id")).gives(200, b"the chunk")

    def test_chunks_as_in_the_skeleton(self):
        root = "/api/chunk/chunk"  # The gateway's prefix, then the service's own route.
        for slash, query in ("/", ""), ("", "?durability=none"), ("/", "?durability=raid1-3"):
            data = os.urandom(5000)
            answer = call("PUT", root + slash + query, USER, data, {"Content-Type": "application/octet-stream"})
            chunk = answer.gives(201).json("chunk_id replicas")["chunk_id"]
            answer.check(re.fullmatch(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", chunk), "a UUID")
            if "raid1" in query:  # Guess: a single node may list fewer copies than were asked for.
                answer.mentions(chunk + "-raid1-").check(len(answer.json()["replicas"]) <= 3, "at most 3 copies")
            path = f"{root}/{chunk}{slash}"
            call("DELETE", path, OTHER).gives(HIDDEN)
            call("GET", path).gives(200, data)
            call("DELETE", path).gives(DONE)
            call("GET", path).gives(404)


class FirstGeneration(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.session = log_in()

    def me(self, method, path, body=None, headers=()):
        return call(method, ME + path, self.session, body, headers)

    def new_file(self):
        path = f"/{unique()}/b.txt"
        answer = upload(f"{ME}files/by-path:{path}:/data/", b"first", self.session).gives(200)
        return answer.json(FILE_FIELDS, name="b.txt", path=path, size=5, shared_with=[],
                           md5=hashlib.md5(b"first").hexdigest(), sha1=hashlib.sha1(b"first").hexdigest())

    def test_session_and_csrf_token_are_needed(self):
        call("GET", ME, ANONYMOUS).gives(403)
        for who in {"Cookie": self.session["Cookie"]}, {**self.session, "X-CSRFToken": "wrong"}:
            call("POST", f"{ME}dirs/by-path:/{unique()}:", who).gives(403)

    def test_user_and_formats(self):
        user = self.me("GET", "").json("uid email full_name first_name last_name")
        self.assertRegex(user["uid"], "^[A-Za-z0-9]{24,}$")
        self.me("GET", "?format=json", headers={"Accept": "*/*"}).json(**user)
        for accept in "text/html", "*/*":
            self.me("GET", "", headers={"Accept": accept}).gives(200).has("Content-Type", "text/html")

    def test_statistics(self):
        public = [call("GET", "/api/v1/clouds/" + rest, ANONYMOUS) for rest in ("", "longer/")]
        for answer in public + [self.me("GET", "clouds/")]:
            answer.check(isinstance(answer.json(), list), "an array")
            answer.check(all({"name", "size", "used", "chunks"} <= set(row) for row in answer.json()), "four fields")

    def test_options(self):
        before = self.me("GET", "options/").json("raid_level raid_replicas")
        for options in {"raid_level": 1, "raid_replicas": 2}, {"raid_level": 0, "raid_replicas": 0}, before:
            self.me("POST", "options/", options).json(**options)
            self.me("GET", "options/").json(**options)
        self.me("POST", "options/", {"raid_level": 7, "raid_replicas": 1}).gives(400)

    def test_directories(self):
        for form in "path", "uid":
            name = unique()
            answer = self.me("POST", f"dirs/by-path:/{name}:").gives(200)
            made = answer.json(DIRECTORY_FIELDS, name=name, path="/" + name, mime="application/x-directory")
            self.me("POST", f"dirs/by-path:/{name}:").gives((200, 400, 409))
            self.me("GET", "dirs/by-path:/:").mentions(made["uid"])
            path = f"dirs/by-{form}:{made[form]}:"
            self.me("GET", path).mentions(made["uid"]).json("info", dirs=[], files=[])
            self.me("DELETE", path).gives(200, b"")
            self.me("GET", path).gives(404)
            self.me("DELETE", path).gives(404)
        self.me("DELETE", "dirs/by-path:/:").gives(400)

    def test_files_and_versions(self):
        for form in "path", "uid":
            file = self.new_file()
            self.assertRegex(file["uid"], "^[A-Za-z0-9]{24,}$")
            self.assertRegex(file["created"], r"^\d{4}-\d\d-\d\dT[\d:.]+(Z|\+00:00)$")
            self.assertIn(file["extension"], ("txt", ".txt"))
            self.assertLessEqual({"uid", "size", "md5", "sha1", "mime", "created"}, set(file["version"]))
            self.me("GET", f"dirs/by-path:{file['path'].rpartition('/')[0]}:").mentions(file["uid"])
            self.me("POST", f"dirs/by-path:{file['path']}:").gives((400, 409))
            path = f"files/by-{form}:{file[form]}:"
            upload(ME + path + "/data/", b"second", self.session).gives(200).json(uid=file["uid"], size=6)
            answer = self.me("GET", path)
            answer.check(len(answer.json(FILE_FIELDS)["versions"]) == 2, "two versions")
            self.me("GET", path + "/data/").gives(200, b"second")
            self.me("GET", f"{path}/data/{file['version']['uid']}/").gives(200, b"first")
            call("GET", ME + path, OTHER).gives(HIDDEN)
            self.me("DELETE", path).gives(200, b"")
            self.me("GET", path).gives(404)
            self.me("DELETE", path).gives(404)

    def test_download_headers_and_ranges(self):
        path = f"files/by-uid:{self.new_file()['uid']}:/data/"
        self.me("GET", path).has("Content-Type", "text/plain").has("Content-Disposition", 'filename="b.txt"$')
        self.me("GET", path + "?download").has("Content-Disposition", 'attachment; ?filename="b.txt"')
        self.me("GET", path, headers={"Range": "bytes=1-3"}).gives(206, b"irs").has("Content-Range", "bytes 1-3/5$")
        self.me("GET", path, headers={"Range": "bytes=99-"}).gives(416)
        self.me("HEAD", path).gives(200).has("Content-Length", "5$")

    def test_tags(self):
        name = unique()
        self.me("POST", "tags/", {"name": name}).json(name=name)
        self.me("GET", "tags/").mentions(name)
        for method in "PUT", "PATCH":
            old, name = name, unique()
            self.me(method, f"tags/{old}/", {"name": name}).json(name=name)
            self.me("GET", f"tags/{name}/").json(name=name)
            self.me("GET", f"tags/{old}/").gives(404)
        for kind in "dirs", "files":
            answer = self.me("GET", f"{kind}/by-tag:{name}:")
            answer.check(answer.json() == [], "an empty array")
        self.me("DELETE", f"tags/{name}/").gives(DONE)
        self.me("GET", f"tags/{name}/").gives(404)

    def test_files_by_tag(self):
        uid, tag = self.new_file()["uid"], unique()
        answer = call("POST", f"/api/filesystem/info/{uid}", body={"tags": [tag]})
        if answer.status in (400, 404):
            self.skipTest("attaching a tag as metadata is a guess")
        answer.gives(DONE)
        self.me("GET", f"files/by-tag:{tag}:").mentions(uid)

    def test_oauth2_provider_refuses_an_unknown_application(self):
        form = {"Content-Type": "application/x-www-form-urlencoded"}  # Guess: the routes of Django's OAuth toolkit.
        call("GET", "/oauth2/authorize/?response_type=code&client_id=nope", self.session).gives(REFUSED)
        call("POST", "/oauth2/token/", ANONYMOUS, "grant_type=authorization_code&code=x&client_id=x", form).gives(REFUSED)
        call("POST", "/oauth2/revoke_token/", ANONYMOUS, "token=x&client_id=x", form).gives(DONE + REFUSED)


class RestAuth(unittest.TestCase):
    """Runs last, by the order of the names, because these calls may end the user's tokens."""

    def test_login_and_logout(self):
        call("POST", REST_AUTH + "login/", ANONYMOUS, {"username": USERNAME, "password": "wrong"}).gives(REFUSED)
        session = log_in()
        call("GET", REST_AUTH + "user/", session).json("email first_name last_name")
        call("POST", REST_AUTH + "logout/", session).gives(200)
        call("GET", ME, session).gives(403)

    def test_password_change_and_back(self):
        temporary = unique() * 2
        for old, new in (PASSWORD, temporary), (temporary, PASSWORD):
            change = {"old_password": old, "new_password1": new, "new_password2": new}
            call("POST", REST_AUTH + "password/change/", log_in(old), change).gives(200)

    def test_password_reset(self):
        # Guess: a node that cannot send mail may say so.
        call("POST", REST_AUTH + "password/reset/", ANONYMOUS, {"email": "unknown@example.org"}).gives((200, 501, 503))
        reset = {"uid": "x", "token": "wrong", "new_password1": PASSWORD, "new_password2": PASSWORD}
        call("POST", REST_AUTH + "password/reset/confirm/", ANONYMOUS, reset).gives(REFUSED)


if __name__ == "__main__":
    unittest.main()
