#!/usr/bin/env python3
"""Conformance client for the Hifadhi protocol. It follows src/site/markdown/reference/hifadhi.md.

Environment: GOSSIP_URL (instance Kalahari), MEMBER_URL (instance Sahara, registered with it), SHARD_KEY.
Calls must come from 127.0.0.1, which must not be a trusted proxy. Use a fresh shard: the last tests change it.
"Guess" marks what the original, which that page links, leaves open.
"""
import http.client
import json
import os
import time
import unittest
import uuid
from contextlib import closing
from urllib.parse import urlencode, urlsplit

GOSSIP, MEMBER, KEY = os.environ["GOSSIP_URL"], os.environ["MEMBER_URL"], os.environ["SHARD_KEY"]
DATA = b"0123456789abcdef"
HTML = "text/html; charset=utf-8"
FIGURES = {"total_memory": 100, "used_memory": 10, "stored_files_size": 5, "cached_files_size": 6,
           "instance_name": "Namib", "stored_files_count": 1, "cached_files_count": 2, "uptime": 3}


class Answer:
    """An HTTP answer. Every failed check shows the request, the status and the body."""

    def __init__(self, request, response):
        self.request, self.status = request, response.status
        self.headers, self.body = response.headers, response.read()
        self.text = self.body.decode(errors="replace")

    def check(self, holds, wanted):
        if not holds:
            raise AssertionError(f"{self.request}: wanted {wanted}; got {self.status} {self.body[:600]!r}")
        return self

    def gives(self, status, body=None):
        self.check(self.status in ([status] if isinstance(status, int) else status), f"status {status}")
        return self.check(body in (None, self.body, self.text), f"body {body!r}")

    def has(self, name, wanted):
        found = self.headers.get(name, "")
        if name == "Content-Type":  # Blanks and case mean nothing in a media type.
            found, wanted = (value.replace(" ", "").lower() for value in (found, wanted))
        return self.check(found == wanted, f"{name}: {wanted!r}, not {found!r}")

    def says(self, status, text):
        return self.gives(status, text).has("Content-Type", HTML)

    def json(self):
        self.gives(200).has("Content-Type", HTML).has("X-Content-Type-Options", "nosniff")
        try:
            return json.loads(self.body)
        except ValueError:
            self.check(False, "JSON")


def call(method, path, node=GOSSIP, key=KEY, form=None, body=None, headers=(), prefix="/api/v1"):
    url, headers = urlsplit(node.rstrip("/")), dict(headers)
    if key:
        headers["SHARD-KEY"] = key
    if form is not None:
        body, headers["Content-Type"] = urlencode(form), "application/x-www-form-urlencoded"
    connect = http.client.HTTPSConnection if url.scheme == "https" else http.client.HTTPConnection
    with closing(connect(url.netloc, timeout=6)) as connection:
        connection.request(method, url.path + prefix + path, body, headers)
        return Answer(f"{method} {url.geturl()}{prefix}{path}", connection.getresponse())


def read(path, node=GOSSIP, headers=()):
    return call("GET", path, node, key=None, headers=headers)


def store(data=DATA, node=GOSSIP, **fields):
    parts = [] if data is None else [('name="file"; filename="upload"', data)]
    parts += [(f'name="{name}"', value.encode()) for name, value in fields.items()]
    body = b"".join(b"--cut\r\nContent-Disposition: form-data; %s\r\n\r\n%s\r\n" % (head.encode(), value)
                    for head, value in parts) + b"--cut--\r\n"
    return call("POST", "/store", node, body=body, headers={"Content-Type": "multipart/form-data; boundary=cut"})


def new_file(**fields):
    name = uuid.uuid4().hex[:12] + ".txt"
    return name, store(filename=name, **fields).says(200, "Kalahari@" + name).text


def post(path, query, node=GOSSIP, **fields):
    return call("POST", path, node, form={"query_string": query, **fields})


def expect_cached(query, wanted):
    answer = call("GET", "/information", MEMBER)
    rows = [row for row in answer.json()["cached_files"] if row["file_query_name"] == query]
    answer.check([row["size"] for row in rows] == ([16] if wanted else []), f"{query} cached: {wanted}")


def expect_member_reached(answer):
    rows = [row["Sahara"] for row in answer.json() if "Sahara" in row]
    answer.check(len(rows) == 1 and rows[0]["status"] == 200 and rows[0]["ipv4"], "Sahara with status 200")


class Calls(unittest.TestCase):
    def test_health_and_landing_page(self):
        for node, name in (GOSSIP, "Kalahari"), (MEMBER, "Sahara"):
            answer = read("/health", node)
            health = answer.json()
            answer.check(health["status"] == "healthy" and health["instance"] == name, f"a healthy {name}")
            answer.check(health["uptime"] >= 0, "an uptime")
            known = health["known_instances"]
            answer.check(known is None if node == GOSSIP else "Kalahari" in (known or {}), "a map on members only")
        # Guess: when the root belongs to another protocol, the page is under the protocol's own prefix.
        pages = [call("GET", path, key=None, prefix="") for path in ("/", "/hifadhi/")]
        pages[0].check(any(page.status == 200 and "Kalahari" in page.text and "127.0.0.1" in page.text
                           for page in pages), "a page naming the instance and the client")

    def test_routes_and_cross_origin_calls(self):
        read("/health/").gives(404)
        answer = call("POST", "/health").gives(405, r'{"detail":"Method \"POST\" not allowed."}')
        answer.has("Content-Type", "application/json").check("GET" in answer.headers.get("Allow", ""), "Allow")
        read("/download/no-at-sign").gives((400, 404, 500))
        origin = {"Origin": "http://example.org"}
        read("/health", headers=origin).has("Access-Control-Allow-Origin", "*")
        answer = call("OPTIONS", "/store", key=None, headers={**origin, "Access-Control-Request-Method": "POST"})
        answer.gives(200).has("Access-Control-Allow-Origin", "*").has("Access-Control-Max-Age", "86400")
        for method in "DELETE GET OPTIONS PATCH POST PUT".split():
            answer.check(method in answer.headers.get("Access-Control-Allow-Methods", ""), method + " allowed")

    def test_key_comes_before_parameters(self):
        routes = {"GET": "presign/K@f ipv4access/K@f shard_download/K@f registered_instances information logs",
                  "POST": "store register cache shard_cache delete delete_cache fail-over",
                  "DELETE": "presign ipv4access/K@f logs"}
        for method, paths in routes.items():
            for path in paths.split():
                call(method, "/" + path, key=None).says(400, "Missing Header SHARD-KEY ")
                call(method, "/" + path, key="wrong").says(401, "Denied")

    def test_store_and_override(self):
        name, query = new_file(extra="")
        store().says(400, "Missing Parameters")
        store(None, filename=name).says(400, "Missing Parameters")
        store(filename=name, mode="secret").says(400, "Invalid Mode (Options) -> private | public ")
        store(filename=name).says(409, "Filename Taken")
        read(f"/download/{query}", MEMBER).gives(200, DATA)
        data = os.urandom(200_000)
        store(data, filename=name, override="TRUE").says(200, query)
        store(b"namesake", MEMBER, filename=name).says(200, "Sahara@" + name)
        for node in GOSSIP, MEMBER:
            answer = read(f"/download/{query}", node).gives(200)
            answer.check(answer.body == data, "the new content, even within the same second")
            read(f"/download/Sahara@{name}", node).gives(200, b"namesake")
        store(filename="../../" + name).gives(range(400, 500))

    def test_download_and_stream(self):
        name, query = new_file()
        answer = read(f"/download/{query}").gives(200, DATA).has("Content-Type", "application/octet-stream")
        answer.has("Content-Disposition", "attachment; filename=" + name).has("Content-Length", "16")
        for node, route in (GOSSIP, "stream"), (MEMBER, "stream"), (MEMBER, "download"):
            answer = read(f"/{route}/{query}", node).gives(200, DATA).has("Accept-Ranges", "bytes")
            answer.check(answer.headers.get("Content-Type", "").startswith("text/plain"), "text/plain")
            answer.has("Content-Disposition", "")
            read(f"/{route}/Kalahari@nope", node).says(404, "Does not exist nope on instance Kalahari")
        read("/download/Nope@f.txt", MEMBER).gives(404)

    def test_ranges_and_head(self):
        _, query = new_file()
        for node in GOSSIP, MEMBER:
            for path in f"/download/{query}", f"/stream/{query}":
                for asked, first, last in ("2-5", 2, 5), ("10-", 10, 15), ("10-99", 10, 15), ("-3", 13, 15):
                    answer = read(path, node, {"Range": "bytes=" + asked}).gives(206, DATA[first:last + 1])
                    answer.has("Content-Range", f"bytes {first}-{last}/16")
                read(path, node, {"Range": "bytes=0-1,4-5"}).gives(206)
                read(path, node, {"Range": "bytes=99-"}).gives(416)
                call("HEAD", path, node, key=None).gives(200).has("Content-Length", "16")

    def test_signatures(self):
        (name, query), (_, other), (_, public) = new_file(mode="PRIVATE"), new_file(mode="private"), new_file()
        call("GET", f"/presign/{query}").says(400, "Value duration is not defined")
        call("GET", f"/presign/{query}?duration=soon").gives((400, 500))
        call("GET", "/presign/Kalahari@nope?duration=60").says(404, "Does not exist nope on instance Kalahari")
        call("GET", f"/presign/{public}?duration=60").says(200, public)
        signed = call("GET", f"/presign/{query}?duration=60").gives(200).text
        self.assertRegex(signed, "^" + query + r"\?signature=([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}){4}$")
        signature = signed[-144:]
        for node in GOSSIP, MEMBER:
            read(f"/stream/{signed}", node).gives(200, DATA)
            read(f"/stream/{query}", node).says(401, f"Access denied for file {name} from instance Kalahari")
            read(f"/stream/{other}?signature={signature}", node).gives(401)
        call("GET", f"/shard_download/{signed}").gives(200, DATA)
        call("DELETE", "/presign").says(400, "Missing parameter signature")
        for value in signature, "unknown":
            call("DELETE", f"/presign?signature={value}").says(200, value)
        for node in GOSSIP, MEMBER:
            read(f"/download/{signed}", node).gives(401)

    def test_address_grants(self):
        _, query = new_file(mode="private")
        path, missing = f"/ipv4access/{query}", "/ipv4access/Kalahari@nope?ipv4=127.0.0.1"
        call("GET", path).says(400, "Value duration is not defined")
        call("GET", path + "?duration=60").says(400, "Value ipv4 is not defined")
        call("DELETE", path).says(400, "Value ipv4 is not defined")
        call("GET", missing + "&duration=60").gives(404)
        call("DELETE", missing).says(404, "Does not exist nope on instance Kalahari")  # A failure is never 200.
        call("GET", path + "?duration=60&ipv4=192.0.2.7").says(200, "192.0.2.7")
        call("GET", f"/shard_download/{query}", headers={"HTTP-X-FORWARDED-FOR": "192.0.2.7"}).gives(200, DATA)
        for node in GOSSIP, MEMBER:
            call("GET", path + "?duration=60&ipv4=127.0.0.1").says(200, "127.0.0.1")
            read(f"/download/{query}", node).gives(200, DATA)
            call("DELETE", path + "?ipv4=127.0.0.1").says(200, f"Revoked Access To {query} from IP Address 127.0.0.1")
            for forged in {}, {"X-Forwarded-For": "192.0.2.7"}, {"HTTP-X-FORWARDED-FOR": "192.0.2.7"}:
                read(f"/download/{query}", node, forged).gives(401)

    def test_rights_end_by_override_and_by_time(self):
        name, query = new_file(mode="private")
        for seconds in 60, 1:
            signed = call("GET", f"/presign/{query}?duration={seconds}").gives(200).text
            call("GET", f"/ipv4access/{query}?duration={seconds}&ipv4=127.0.0.1").gives(200)
            if seconds == 1:
                time.sleep(2.1)
            else:
                store(filename=name, mode="private", override="true").says(200, query)
            read(f"/download/{signed}").gives(401)
            read(f"/download/{query}").gives(401)

    def test_shard_download(self):
        name, query = new_file(mode="private")
        call("GET", "/shard_download/Kalahari@nope").says(404, "Does not exist nope on instance Kalahari")
        call("GET", f"/shard_download/{query}?check=1").says(200, f"File {name} exists on instance Kalahari")
        call("GET", f"/shard_download/{query}?signature=None").gives(401)
        answer = call("GET", f"/shard_download/Any@{name}?internal=1").gives(200, DATA).has("Content-Length", "16")
        answer.has("Content-Type", "application/octet-stream")
        answer.check(name in answer.headers.get("Content-Disposition", ""), "the name in Content-Disposition")
        self.assertRegex(answer.headers.get("Last-Updated", ""), r"^\d{14}$")

    def test_caching(self):
        _, query = new_file()
        for path, node in ("/cache", MEMBER), ("/shard_cache", GOSSIP):
            call("POST", path, node, form={}).says(400, "Missing parameter priority")
            call("POST", path, node, form={"priority": 1}).says(400, "Missing parameter query_string")
            post(path, "Nope@f.txt", node, priority=1).says(404, "Could not find instance Nope")
            post(path, "Kalahari@nope", node, priority=1).gives(404)
        post("/cache", query, priority=1).says(200, "Owns the file")
        post("/cache", query, MEMBER, priority=1).says(200, f"Cached file {query} on instance Sahara")
        expect_cached(query, True)
        call("POST", "/delete_cache", form={}).gives(400)
        for _ in range(2):
            post("/delete_cache", query, MEMBER).says(200, query)
        expect_cached(query, False)
        expect_member_reached(post("/shard_cache", query, priority=1))
        expect_cached(query, True)

    def test_delete_everywhere(self):
        call("POST", "/delete", form={}).says(400, "Missing parameter query_string")
        post("/delete", "Nope@f.txt", MEMBER).says(404, "Could not find instance Nope")
        for node in GOSSIP, MEMBER:
            name, query = new_file()
            read(f"/download/{query}", MEMBER).gives(200, DATA)
            expect_member_reached(post("/delete", query, node))
            expect_cached(query, False)
            read(f"/download/{query}", node).gives(404)
            post("/delete", query, node).says(404, f"Does not exist {name} on instance Kalahari")

    def test_member_lists(self):
        new_file()
        answer = call("GET", "/registered_instances")
        own, member = (answer.json().get(name, {}) for name in ("Kalahari", "Sahara"))
        answer.check(set(own) == {*FIGURES, "ipv4"} and set(member) == {*own, "healthy"}, "the listed fields")
        answer.check(own["ipv4"].startswith(urlsplit(GOSSIP).netloc), "the Host header as own address")
        answer.check(own["stored_files_size"] >= 16 and member["healthy"], "true figures and a healthy member")
        call("GET", "/shard_instance", key=None).says(400, "Missing Header SHARD-KEY ")
        call("GET", "/shard_instance", key="wrong").says(400, "Missing instance_name parameter")
        call("GET", "/shard_instance", key="wrong", form={"instance_name": "XX"}).says(401, "Denied")
        call("GET", "/shard_instance", form={"instance_name": "XX"}).says(404, "Instance XX not found")
        call("GET", "/shard_instance", form={"instance_name": "Sahara"}).says(200, member["ipv4"])

    def test_information_and_logs(self):
        name, query = new_file()
        answer = call("GET", "/information")
        fields = "name gossip_instance shard_status uptime total_memory free_memory cached_memory stored stored_files"
        answer.check(set(fields.split()) <= set(answer.json()), fields)
        rows = [(row["filename"], row["public"], row["size"], row["queryString"], len(str(row["stored"])))
                for row in answer.json()["stored_files"]]
        answer.check((name, True, 16, query, 14) in rows, "a row for " + name)
        answer = call("GET", "/information", MEMBER)
        answer.check(answer.json()["shard_status"][:1] == [True], "a member in good standing")
        answer = call("GET", "/logs").gives(200)
        answer.check("/api/v1/store\t200\tStream\t" in answer.text and "\nPOST\t" in answer.text, "the store logged")
        call("DELETE", "/logs").says(200, "Flushed log file")
        answer = call("GET", "/logs").gives(200)
        answer.check("/api/v1/store" not in answer.text, "a flushed log")


class ShardChanges(unittest.TestCase):
    """Runs last, by the order of the names, because these calls cannot be undone."""

    def test_1_register_an_instance_that_is_down(self):
        headers = {"Content-Type": "application/json"}
        call("POST", "/register", body="{}", headers=headers).gives((400, 500))
        answer = call("POST", "/register", body=json.dumps(FIGURES), headers=headers)
        wanted = {**FIGURES, "ipv4": "127.0.0.1"}
        answer.check(wanted.items() <= answer.json().get("Namib", {}).items(), wanted)
        read("/download/Namib@f.txt", MEMBER).gives((502, 503))  # Nothing must listen on port 80.

    def test_2_fail_over(self):
        _, query = new_file()
        call("POST", "/fail-over", MEMBER, form={}).gives(200)  # Guess: the instance called becomes the gossip.
        read(f"/download/{query}", MEMBER).gives(200, DATA)


if __name__ == "__main__":
    unittest.main()
