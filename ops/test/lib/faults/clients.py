"""The load: the changes of changes.py through random nodes, and on each node clients that compete for a few paths."""

import collections
import concurrent.futures
import contextlib
import hashlib
import json
import random
import secrets
import threading
import time

import changes
from changes import DONE, PROTOCOLS
from faults import linearizability
from faults.linearizability import ANY, PRESENT, UNKNOWN
from faults.waiting import Failed

SIZES = [100] * 12 + [20_000] * 3 + [70_000]  # mostly small, because each destroyed disk is filled again
PATHS = 2
DAV_TAG_DIGITS = 48
DISK_FULL = 507
START_BYTES = 20_000  # a node runs a route when it has 16 KiB of the body
DRIP_SECONDS, DRIP_BYTES = 0.5, 100
PROPERTY_UPDATE = b'<propertyupdate xmlns="DAV:"><remove><prop><a xmlns="urn:a"/></prop></remove></propertyupdate>'

# Clients on each node, and the seconds that a client rests after a request; those of changes.py rest longer.
Pace = collections.namedtuple("Pace", "clients rest ledger_rest")
LIGHT = Pace(1, 0.25, 1.5)
FULL = Pace(3, 0, 0)


class Drive(changes.Drive):
    """Takes the answer of a full disk as an unknown outcome; the round decides whether it was allowed."""

    def call(self, *arguments, **named):
        reply = super().call(*arguments, **named)
        return reply._replace(status=503) if reply.status == DISK_FULL else reply


class Register:
    """One path that all clients read, write and delete, with its history. Values are named by their SHA-256."""

    def __init__(self, name):
        self.name = name
        self.history = []
        self.last_seen = None  # the bytes; conditional writes expect them, so several clients race for one version

    def step(self, drive):
        random.choices([self.read, self.write, self.replace, self.delete], weights=[4, 2, 3, 1])[0](drive)

    def read(self, drive):
        began = time.time()
        reply = drive.file(random.choice(PROTOCOLS), "GET", self.name, (200, 404))
        if reply.status in (200, 404):
            self.last_seen = found = reply.body if reply.status == 200 else None
            self.add(drive, linearizability.read(began, time.time(), name_of(found)))
        return reply

    def write(self, drive):
        self.put(drive, random.choice(PROTOCOLS), ANY, {}, ())

    def replace(self, drive):
        protocol, expected = random.choice(PROTOCOLS), self.last_seen
        if expected is None:
            self.put(drive, protocol, None, {"If-None-Match": "*"}, (412,))
        else:
            name = name_of(expected)
            tags = {"s3": hashlib.md5(expected).hexdigest(), "dav": name[:DAV_TAG_DIGITS], "native": name}
            self.put(drive, protocol, name, {"If-Match": f'"{tags[protocol]}"'}, (404, 412))

    def put(self, drive, protocol, condition, headers, refusals):
        data, began = secrets.token_bytes(random.choice(SIZES)), time.time()
        status = drive.file(protocol, "PUT", self.name, (*DONE, *refusals), data, headers).status
        if status in refusals:
            self.add(drive, linearizability.refusal(began, time.time(), condition))
        else:
            self.add(
                drive,
                linearizability.write(began, time.time() if status in DONE else UNKNOWN, name_of(data), condition),
            )
        if status in DONE:
            self.last_seen = data

    def delete(self, drive):
        protocol, began = random.choice(PROTOCOLS), time.time()
        status = drive.file(protocol, "DELETE", self.name, (*DONE, 404)).status
        if status == 404:
            self.add(drive, linearizability.read(began, time.time(), None))
        elif status in DONE:
            self.add(drive, linearizability.write(began, time.time(), None, ANY if protocol == "s3" else PRESENT))
        else:
            self.add(drive, linearizability.write(began, UNKNOWN, None))

    def add(self, drive, operation):
        self.history.append(operation._replace(note=drive.nodes()[0]))


def name_of(data):
    return None if data is None else changes.sha256(data)


class Clients:
    """One account. `entries` is the journal of the current round, `results` the ledger of all rounds."""

    def __init__(self, cluster, pace):
        self.cluster = cluster
        self.pace = pace
        self.entries, self.results, self.registers, self.threads = [], [], [], []
        self.avoided = set()  # machines that get no new changes of changes.py, which would all wait for them
        self.is_over = threading.Event()
        self.account = {"Name": "load", "Password": secrets.token_hex(16)}
        self.drive = Drive(self.urls, self.account, self.record)
        self.load = changes.Load(self.drive, SIZES)
        self.load.register()

    def urls(self):
        machines = self.cluster.machines
        if self.cluster.is_removed:
            raise Failed("the machines are gone")  # ends the clients that repeat a request
        return [machine.url for machine in machines if machine not in self.avoided] or [machines[0].url]

    def record(self, **entry):
        self.entries.append(entry)

    def through(self, machine):
        return Drive(lambda: [machine.url], self.account, self.record)

    def start(self, number):
        self.entries = []
        self.avoided.clear()
        self.is_over = threading.Event()
        self.registers = [Register(f"register-{number}-{index}") for index in range(PATHS)]
        works = [
            (work, self.pace.ledger_rest)
            for work in (self.load.change_file, self.load.change_credential, self.load.race)
        ]
        for machine in self.cluster.machines:
            works += [(self.competitor(machine), self.pace.rest)] * self.pace.clients
        self.threads = [
            threading.Thread(target=self.repeat, args=(*work, self.is_over), daemon=True) for work in works
        ]
        for thread in self.threads:
            thread.start()

    def competitor(self, machine):
        drive = self.through(machine)
        return lambda: machine.jvm and random.choice(self.registers).step(drive)

    @contextlib.contextmanager
    def slow_requests(self):
        """Sends each node two requests whose bodies end with this block: an upload, and one that changes nothing."""
        is_over = threading.Event()

        def send(machine, method, name, expected, headers):
            def body():
                yield b" " * START_BYTES
                while not is_over.wait(DRIP_SECONDS):
                    yield b" " * DRIP_BYTES
                yield PROPERTY_UPDATE

            self.through(machine).file("dav", method, name, expected, body(), headers)

        with concurrent.futures.ThreadPoolExecutor(2 * len(self.cluster.machines)) as pool:
            calls = [
                pool.submit(send, machine, *request)
                for machine in self.cluster.machines
                for request in (("PUT", "slow", DONE, {}), ("PROPPATCH", changes.SHARED, (412,), {"If-Match": '"a"'}))
            ]
            try:
                yield
            finally:
                is_over.set()
        for call in calls:
            call.result()

    def repeat(self, work, rest, is_over):
        while not is_over.is_set() and not self.cluster.is_removed:
            try:
                work()
            except Exception as error:  # a thread must not end unnoticed
                self.record(crash=repr(error))
            is_over.wait(random.uniform(0, 2 * rest))

    def requests(self):
        return [entry for entry in list(self.entries) if "request" in entry]

    def writes(self):
        """Returns the acknowledged requests that commit."""
        return [
            entry
            for entry in self.requests()
            if entry["status"] in DONE and not entry["request"].startswith(("GET", "HEAD"))
        ]

    def finish(self):
        """Ends the load, reads everything of this round again, and returns what is wrong."""
        self.is_over.set()
        for thread in self.threads:
            thread.join()
        faults = [f"a client crashed: {entry['crash']}" for entry in self.entries if "crash" in entry]
        results = [entry for entry in self.entries if entry.keys() & {"file", "credential", "race"}]
        for register in self.registers:
            for machine in self.cluster.machines:
                changes.answered(lambda: register.read(self.through(machine)))
            if operation := linearizability.first_unexplained(register.history):
                faults.append(f"{register.name} is not linearizable: no order explains {operation}")
            results.append({"file": register.name, "possible": [name_of(register.last_seen)]})
        self.results += results
        return faults + self.lost(results)

    def lost(self, results):
        return [fault for result in results if (fault := changes.fault_of(self.drive, result))]

    def save(self, file):
        operations = [
            {"path": register.name} | operation._asdict()
            for register in self.registers
            for operation in register.history
        ]
        file.write_text("".join(json.dumps(entry) + "\n" for entry in list(self.entries) + operations))
