#!/usr/bin/env python3
"""Changes a drive through S3, WebDAV and the native API on all nodes; later checks that no acknowledged change is lost.

    ops/test/lib/changes.py run JOURNAL URL... --until FILE [--pause 0.2]
    ops/test/lib/changes.py check JOURNAL URL... [--answering-since SECONDS]

`run` registers an account (the nodes need APIDRIVE_REGISTRATION=true), and works until FILE exists. It writes,
overwrites and deletes files, creates and revokes links, app passwords and access keys, and races conditional writes.
Each request goes to a random node. JOURNAL gets one line of JSON for each request, and one for each result that must
last. A request with no answer or with 503 has an unknown outcome: an unconditional write may then go either way, and
all others are repeated until they are answered. Nodes whose URLs are in the file JOURNAL.down get no requests.

`check` fails (1) if a result did not last, or if a request got any other error than 503 with Retry-After. After
--answering-since (seconds since 1970), each request must also have got an answer. The last line is a summary.
Tested by ops/test/patroni. ops/test/failures imports the classes.
"""
import argparse
import base64
import collections
import concurrent.futures
import hashlib
import hmac
import http.client
import itertools
import json
import pathlib
import random
import secrets
import sys
import threading
import time
import urllib.parse

TIMEOUT = 120  # seconds per answer: longer than any timeout of the node
PROTOCOLS = ["s3", "dav", "native"]
KINDS = ["link", "app-password", "access-key"]
SIZES = [100, 20_000, 150_000]  # in the directory's row, one chunk, a tree of chunks
WRITERS = 3
KEPT_CREDENTIALS = 30  # an account may have 200
TOKEN_SECONDS = 600  # a JWT lasts 15 minutes
BUCKET = "changes"
SHARED = "shared"  # the file that links and credentials are tried on
NO_ANSWER = 0
UNKNOWN = (NO_ANSWER, 503)
DONE = (200, 201, 204)

Reply = collections.namedtuple("Reply", "status headers body")


def sha256(data):
    return hashlib.sha256(data).hexdigest()


def send(url, method, path, body, headers):
    """Each request comes from another address, so that the limits of one address do not apply.

    The address is in the upper half of the node's /8 network, which must belong to this machine, as 127.0.0.0/8 does.
    """
    node = urllib.parse.urlparse(url).netloc
    source = ".".join([node.split(".")[0], *(str(random.randint(128, 254)) for _ in range(3))])
    connection = http.client.HTTPConnection(node, timeout=TIMEOUT, source_address=(source, 0))
    try:
        connection.request(method, path, body, headers)
        answer = connection.getresponse()
        return Reply(answer.status, answer.headers, answer.read())
    except (OSError, http.client.HTTPException):
        return Reply(NO_ANSWER, {}, b"")
    finally:
        connection.close()


def signature(url, method, path, key):
    """The headers of AWS Signature Version 4, for a path without a query or special characters."""
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    signed = {"host": urllib.parse.urlparse(url).netloc, "x-amz-content-sha256": "UNSIGNED-PAYLOAD", "x-amz-date": now}
    names = ";".join(signed)
    request = "\n".join([method, path, "", *(f"{name}:{value}" for name, value in signed.items()), "", names, "UNSIGNED-PAYLOAD"])
    scope = [now[:8], "us-east-1", "s3", "aws4_request"]
    mac = ("AWS4" + key["Secret"]).encode()
    for part in scope + ["\n".join(["AWS4-HMAC-SHA256", now, "/".join(scope), sha256(request.encode())])]:
        mac = hmac.digest(mac, part.encode(), "sha256")
    return signed | {"Authorization": f"AWS4-HMAC-SHA256 Credential={key['User']}/{'/'.join(scope)}, "
                                      f"SignedHeaders={names}, Signature={mac.hex()}"}


class Drive:
    """Sends the requests of one account to random nodes, and reports each to `record`."""

    def __init__(self, nodes, account, record):
        self.nodes = nodes
        self.account = account
        self.record = record

    def call(self, method, path, expected, body=None, headers=None, key=None):
        url = random.choice(self.nodes())
        began = time.time()
        reply = send(url, method, path, body, (headers or {}) | (signature(url, method, path, key) if key else {}))
        is_allowed = reply.status in (*expected, NO_ANSWER) or reply.status == 503 and "Retry-After" in reply.headers
        reason = "" if reply.status in expected else reply.body[:300].decode(errors="replace")
        self.record(request=f"{method} {url}{path}", status=reply.status, began=began, ended=time.time(), reason=reason,
                    error=None if is_allowed else reason)
        return reply

    def post(self, path, document, headers=None):
        return self.call("POST", "/api/drive/" + path, DONE, json.dumps(document), {"Content-Type": "application/json"} | (headers or {}))

    def file(self, protocol, method, name, expected, body=None, headers=None, credential=None):
        """`credential` replaces the account's access key or app password."""
        if protocol == "s3":
            return self.call(method, f"/s3/{BUCKET}/{name}", expected, body, headers, credential or self.account["access-key"])
        secret = (credential or self.account["app-password"])["Secret"]
        basic = {"Authorization": "Basic " + base64.b64encode(f"{self.account['Name']}:{secret}".encode()).decode()}
        root = "/dav" if protocol == "dav" else "/api/drive/files"
        return self.call(method, f"{root}/{self.account['Name']}/{BUCKET}/{name}", expected, body, basic | (headers or {}))

    def read(self, name):
        """Returns the SHA-256 of a file; None if it does not exist."""
        reply = answered(lambda: self.file(random.choice(PROTOCOLS), "GET", name, (200, 404)))
        return None if reply.status == 404 else sha256(reply.body)

    def works(self, kind, credential):
        if kind == "link":
            return answered(lambda: self.call("GET", urllib.parse.urlparse(credential["Url"]).path, (200, 404))).status == 200
        protocol = "s3" if kind == "access-key" else random.choice(["dav", "native"])
        return answered(lambda: self.file(protocol, "GET", SHARED, (200, 401, 403), credential=credential)).status == 200


def answered(request):
    """Repeats a request until its outcome is known."""
    deadline = time.monotonic() + 5 * 60
    while (reply := request()).status in UNKNOWN:
        if time.monotonic() > deadline:
            raise TimeoutError(f"no answer for five minutes: {reply}")
        time.sleep(0.3)
    return reply


class Load:
    """Each method works on new names, so that no later change can hide the loss of an earlier one."""

    def __init__(self, drive, sizes):
        self.drive = drive
        self.sizes = sizes
        self.record = drive.record
        self.numbers = itertools.count()
        self.signed_in_at = None
        self.bearer = None
        self.kept = 0

    def content(self):
        return secrets.token_bytes(random.choice(self.sizes))

    def register(self):
        account = self.drive.account
        answered(lambda: self.drive.post("registration", {"Name": account["Name"], "Password": account["Password"]}))
        for kind in ("app-password", "access-key"):
            account[kind] = json.loads(answered(lambda: self.create(kind)).body)
        answered(lambda: self.drive.call("PUT", f"/s3/{BUCKET}", DONE, key=account["access-key"]))
        answered(lambda: self.drive.file("s3", "PUT", SHARED, DONE, b"shared"))
        self.record(account=account)

    def token(self):
        if self.signed_in_at is None or time.monotonic() - self.signed_in_at > TOKEN_SECONDS:
            sign_in = {field: self.drive.account[field] for field in ("Name", "Password")}
            self.bearer = json.loads(answered(lambda: self.drive.post("jwt", sign_in)).body)["AccessToken"]
            self.signed_in_at = time.monotonic()
        return {"Authorization": "Bearer " + self.bearer}

    def create(self, kind):
        if kind == "link":
            return self.drive.post("shares", {"Space": self.drive.account["Name"], "Path": f"{BUCKET}/{SHARED}"}, self.token())
        return self.drive.post("account/credentials", {"Kind": kind, "Name": f"key-{next(self.numbers)}"}, self.token())

    def change_file(self):
        name = f"file-{next(self.numbers)}"
        possible = [None]
        for _ in range(random.choice([1, 2])):
            data = self.content()
            if self.drive.file(random.choice(PROTOCOLS), "PUT", name, DONE, data).status not in DONE:
                self.record(file=name, possible=possible + [sha256(data)])
                return
            possible = [sha256(data)]
        if random.random() < 0.4:
            answered(lambda: self.drive.file(random.choice(PROTOCOLS), "DELETE", name, (*DONE, 404)))
            possible = [None]
        self.record(file=name, possible=possible)

    def change_credential(self):
        kind = random.choice(KINDS)
        created = self.create(kind)
        if created.status not in DONE:
            return
        credential = json.loads(created.body)
        is_kept = self.kept < KEPT_CREDENTIALS and random.random() < 0.2
        if is_kept:
            self.kept += 1
        else:
            path = ("/api/drive/shares/" if kind == "link" else "/api/drive/account/credentials/") + str(credential["Id"])
            answered(lambda: self.drive.call("DELETE", path, (*DONE, 404), headers=self.token()))
        self.record(credential=credential, kind=kind, works=is_kept)

    def race(self):
        """All protocols at once create one file (If-None-Match), or replace one version of it (If-Match)."""
        name = f"race-{next(self.numbers)}"
        conditions = {protocol: {"If-None-Match": "*"} for protocol in PROTOCOLS}
        replaces = random.random() < 0.5
        if replaces:
            if self.drive.file("native", "PUT", name, DONE, self.content()).status not in DONE:
                return
            for protocol in PROTOCOLS:
                conditions[protocol] = {"If-Match": answered(lambda: self.drive.file(protocol, "HEAD", name, DONE)).headers["ETag"]}

        def compete(protocol):
            data = self.content()
            reply = answered(lambda: self.drive.file(protocol, "PUT", name, (*DONE, 412), data, conditions[protocol]))
            return sha256(data), reply.status in DONE

        with concurrent.futures.ThreadPoolExecutor(len(PROTOCOLS)) as threads:
            won = dict(threads.map(compete, PROTOCOLS))
        self.record(race=name, won=won, versions=2 if replaces else 1)


def run(options):
    down = pathlib.Path(options.journal + ".down")
    lock = threading.Lock()

    def nodes():
        absent = down.read_text().split() if down.exists() else []
        return [url for url in options.urls if url not in absent]

    def repeat(work):
        while not pathlib.Path(options.until).exists():
            work()
            time.sleep(options.pause)

    with open(options.journal, "w", buffering=1) as journal:
        def record(**entry):
            with lock:
                journal.write(json.dumps(entry) + "\n")

        load = Load(Drive(nodes, {"Name": "load-" + secrets.token_hex(4), "Password": secrets.token_hex(16)}, record), SIZES)
        load.register()
        workers = [load.change_file] * WRITERS + [load.change_credential, load.race]
        with concurrent.futures.ThreadPoolExecutor(len(workers)) as threads:
            list(threads.map(repeat, workers))
    return 0


def fault_of(drive, result):
    """Returns what is wrong with a result now; None if it has lasted."""
    if "file" in result:
        found = drive.read(result["file"])
        return None if found in result["possible"] else f"{result['file']} is {found}, not one of {result['possible']}"
    if "credential" in result:
        if drive.works(result["kind"], result["credential"]) == result["works"]:
            return None
        return f"{result['kind']} {result['credential']['Id']} " + ("is lost" if result["works"] else "works after its revocation")
    name = result["race"]
    winners = [digest for digest, has_won in result["won"].items() if has_won]
    if len(winners) > 1:
        return f"{name}: {len(winners)} conditional writes were acknowledged"
    if drive.read(name) not in (winners or result["won"]):
        return f"{name} lacks the conditional write that won"
    versions = json.loads(answered(lambda: drive.file("native", "GET", name + "?versions", DONE)).body)["Entries"]
    return None if len(versions) == result["versions"] else f"{name} has {len(versions)} versions, not {result['versions']}"


def check(options):
    entries = [json.loads(line) for line in pathlib.Path(options.journal).read_text().splitlines()]
    requests = [entry for entry in entries if "request" in entry]
    results = [entry for entry in entries if entry.keys() & {"file", "credential", "race"}]
    account = next(entry["account"] for entry in entries if "account" in entry)
    checks = []
    drive = Drive(lambda: options.urls, account, lambda **entry: checks.append(entry))
    with concurrent.futures.ThreadPoolExecutor(4) as threads:
        faults = [fault for fault in threads.map(lambda result: fault_of(drive, result), results) if fault]
    faults += [f"{entry['request']} got {entry['status']}: {entry['error']}" for entry in requests + checks if entry["error"] is not None]
    faults += [f"{entry['request']} got no answer" for entry in requests
               if entry["status"] == NO_ANSWER and entry["began"] > options.answering_since]
    counts = {
        "files": sum("file" in result for result in results),
        "deleted": sum(result.get("possible") == [None] for result in results),
        "revoked": sum(result.get("works") is False for result in results),
        "races": sum("race" in result for result in results)}
    faults += [f"the load has no {name}" for name, count in counts.items() if count == 0]
    acknowledged = sorted(entry["ended"] for entry in requests
                          if entry["status"] in DONE and not entry["request"].startswith(("GET", "HEAD")))
    counts |= {
        "acknowledged": len(acknowledged),
        "unknown": sum(entry["status"] in UNKNOWN for entry in requests),
        "longest_pause_s": round(max(later - earlier for earlier, later in zip(acknowledged, acknowledged[1:])), 1),
        "slowest_answer_s": round(max(entry["ended"] - entry["began"] for entry in requests), 1),
        "faults": len(faults)}
    print(*faults[:50], " ".join(f"{name}={count}" for name, count in counts.items()), sep="\n")
    return 1 if faults else 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(required=True)
    running, checking = commands.add_parser("run"), commands.add_parser("check")
    for command, action in ((running, run), (checking, check)):
        command.add_argument("journal")
        command.add_argument("urls", nargs="+")
        command.set_defaults(action=action)
    running.add_argument("--until", required=True)
    running.add_argument("--pause", type=float, default=0.2, help="seconds that each of five workers rests after a result")
    checking.add_argument("--answering-since", type=float, default=float("inf"))
    options = parser.parse_args()
    return options.action(options)


if __name__ == "__main__":
    sys.exit(main())
