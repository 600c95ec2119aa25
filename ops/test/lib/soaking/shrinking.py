"""Shrinks the node that has the primary, by a drain and a new join (operate/replace-server.md)."""

import shutil

from faults.waiting import wait_for
from soaking import databases

COPY_SECONDS = 600
POLL_SECONDS = 2


class Shrinking:
    def __init__(self, cluster):
        self.cluster = cluster

    def shrink(self):
        """Returns the size of the node's database before and afterwards."""
        cluster = self.cluster
        cluster.await_healed()
        cluster.await_copies()
        machine = cluster.primary
        before = size(machine)
        cluster.ask(machine, "PUT", "/api/admin/network/state", {"State": "draining"})
        wait_for("the drain", lambda: self.undrained(machine), COPY_SECONDS, POLL_SECONDS)
        machine.stop()
        shutil.rmtree(machine.data)
        cluster.start(machine)
        cluster.await_ready(machine)
        cluster.await_healed()
        wait_for("the chunks", lambda: self.missing_chunks(machine), COPY_SECONDS, POLL_SECONDS)
        cluster.await_copies()
        return {"bytes before": before, "bytes afterwards": size(machine)}

    def undrained(self, machine):
        repair = self.cluster.ask(machine, "GET", "/api/admin/network/repair")
        return not repair or not repair["Drain"]["Done"] and repair["Drain"]

    def missing_chunks(self, machine):
        """In a network of three, each node has all chunks."""
        first, second = (chunks(other) for other in self.cluster.machines if other is not machine)
        return len((first & second) - chunks(machine))


def size(machine):
    with databases.connect(machine, "node") as run:
        return run("SELECT pg_database_size(current_database())")[0][0]


def chunks(machine):
    with databases.connect(machine, "node") as run:
        return set(run("SELECT id::text FROM apidrive.chunk WHERE is_pinned"))
