"""The machines of one drive, as their administrator sees them."""

import http.client
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import time

from faults.machines import Machine
from faults.waiting import Failed, wait_for

VOTERS = 3
START_SECONDS = 240
HEAL_SECONDS = 150
ANSWER_SECONDS = 10
SHORT_HEAL_DELAY = "PT20S"  # with a fourth node, so that it replaces a lost voter within a round


class Cluster:
    def __init__(self, count, wires, war, logs):
        logs.mkdir(parents=True)
        self.wires = wires
        self.logs = logs
        self.folder = pathlib.Path(tempfile.mkdtemp()).resolve()
        self.machines = [Machine(number, wires, war, self.folder, logs) for number in range(count)]
        self.options = ["--registration", "true", "--cache-bytes", "0", "--rate-chunks", "0",
                        "--anonymous-share", "unlimited"]
        if count > VOTERS:
            self.options += ["--heal-delay", SHORT_HEAL_DELAY]
        self.token = None
        self.is_removed = False
        self.may_lack_copies = False
        self.primary, self.standbys, self.epoch = None, [], 0  # as of the last time that all was healed

    def note(self, event):
        with open(self.logs / "events.log", "a") as log:
            now = time.time()
            print(time.strftime("%H:%M:%S", time.gmtime(now)) + f"{now % 1:.3f}"[1:], event, file=log)

    def found(self):
        first, *others = self.machines
        self.start(first)
        self.await_ready(first)
        self.token = subprocess.run(
            first.command("admin-link", "--as-token"), capture_output=True, text=True, check=True
        ).stdout.strip()
        self.token = self.ask(first, "POST", "/api/admin/tokens", {"Name": "failures"})["Token"]
        for machine in others:
            self.start(machine)
        for machine in others:
            self.await_ready(machine)
        self.await_healed()
        if noise := self.noise():
            raise Failed(f"the joins were not quiet: {min(noise)}")

    def noise(self):
        return {lines for machine in self.machines for lines in machine.noise()}

    def start(self, machine):
        """Starts a node. One with an empty disk joins with a new token, if there is a drive."""
        is_new = self.token and not machine.data.exists()
        machine.start(self.options + (["--join", self.join_token()] if is_new else []))

    def join_token(self):
        tokens = []

        def fetch():
            tokens.extend(
                filter(None, (self.ask(machine, "POST", "/api/admin/join-tokens", {}) for machine in self.running()))
            )
            return not tokens and "no node gives one"

        wait_for("a join token", fetch, HEAL_SECONDS, poll_seconds=1)
        return tokens[0]["Token"]

    def running(self):
        for machine in self.machines:
            if machine.jvm and machine.jvm.poll() is not None:
                raise Failed(f"the JVM of {machine.name} has ended by itself, with status {machine.jvm.returncode}")
        return [machine for machine in self.machines if machine.jvm]

    def call(self, machine, method, path, document=None, seconds=ANSWER_SECONDS):
        """Returns the status and the body of an administrator's request; status 0 if there is no answer."""
        connection = http.client.HTTPConnection(machine.host, machine.port, timeout=seconds)
        headers = {"Content-Type": "application/json"} | (
            {"Authorization": f"Bearer {self.token}"} if "/admin/" in path or "/storage/" in path else {}
        )
        try:
            connection.request(method, path, None if document is None else json.dumps(document), headers)
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        except (OSError, http.client.HTTPException) as error:
            return 0, str(error)
        finally:
            connection.close()

    def ask(self, machine, method, path, document=None):
        """Returns the JSON of a successful answer; else None."""
        status, body = self.call(machine, method, path, document)
        return json.loads(body) if status in (200, 201) else None

    def directory(self, machine):
        return self.ask(machine, "GET", "/api/admin/directory")

    def servers(self, machine):
        return self.ask(machine, "GET", "/api/drive/servers") or []

    def with_part(self, part, view):
        urls = [server["Url"] for server in view["Servers"] if server["Part"] == part] if view else []
        return [machine for machine in self.machines if machine.url in urls]

    def unready(self, machine):
        self.running()
        status, body = self.call(machine, "GET", "/health/ready")
        return status != 200 and f"{machine.name} is not ready: {status} {body}"

    def await_ready(self, machine):
        wait_for(f"the start of {machine.name}", lambda: self.unready(machine), START_SECONDS, poll_seconds=0.5)

    def await_started(self):
        """Waits until each node answers. One with a new disk has as much to do as at its first start."""

        def silent():
            return [machine.name for machine in self.running() if not self.call(machine, "GET", "/health/live")[0]]

        wait_for("the start of these nodes", silent, START_SECONDS, poll_seconds=0.5)

    def unhealed(self):
        """Says what is still wrong. If nothing is, remembers the parts of the machines, and the past failovers."""
        parts, running = set(), self.running()
        for machine in running:
            if obstacle := self.unready(machine):
                return obstacle
            view = self.directory(machine)
            primaries, standbys = self.with_part("primary", view), self.with_part("standby", view)
            if len(primaries) != 1 or len(standbys) != VOTERS - 1 or not set(primaries + standbys) <= set(running):
                return f"{machine.name} sees {view and view['Servers']}"
            if any(server["Part"] == "standby" and server["LagBytes"] is None for server in view["Servers"]):
                return f"{machine.name} sees a standby that does not stream: {view['Servers']}"
            active = {server["Url"] for server in self.servers(machine) if server["State"] == "active"}
            if absent := [peer.name for peer in running if peer.url not in active]:
                return f"{machine.name} misses {absent}"
            parts.add((*primaries, *standbys))
        if len(parts) > 1:
            return "the nodes disagree about their parts"
        self.primary, *self.standbys = parts.pop()
        self.epoch = max((failover["Epoch"] for failover in view["Failovers"]), default=0)
        return None

    def await_healed(self):
        wait_for("a healed directory", self.unhealed, HEAL_SECONDS, poll_seconds=1)

    def await_copies(self):
        """Waits until all nodes say that a machine may fail, which also needs a new count of the chunks' copies."""

        def lacking():
            for machine in self.running():
                view = self.directory(machine)
                if not view or view["MayFail"] < 1:
                    return f"{machine.name} says: {view and view['Summary']}"
            return None

        wait_for("all copies", lacking, HEAL_SECONDS, poll_seconds=1)
        self.may_lack_copies = False

    def describe(self):
        """Adds what the nodes say now to the events, and their threads to their logs. Prints an excerpt of each."""
        for machine in self.machines:
            for path in ("/health/ready", "/api/admin/directory", "/api/admin/network/repair", "/api/drive/servers"):
                self.note(f"{machine.name} {path}: {self.call(machine, 'GET', path, seconds=3)}")
            machine.dump_threads()
            machine.save_postgresql_log()
        time.sleep(1)  # a JVM writes them in the background
        for machine in self.machines:
            print(f"from {machine.log}:", *machine.log_excerpt(), sep="\n      ")
        print(f"load average: {os.getloadavg()[0]:.0f}")

    def remove(self):
        self.is_removed = True
        for machine in self.machines:
            machine.remove()
        self.wires.reconnect_all()
        shutil.rmtree(self.folder)
