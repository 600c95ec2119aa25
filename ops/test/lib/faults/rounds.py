"""One round: starts the clients, lets a kind of fault happen, waits until all has healed, and judges the result."""

import collections
import random
import threading
import time

from changes import NO_ANSWER
from faults.clients import DISK_FULL
from faults.waiting import Failed, wait_for

RECOVERY_SECONDS = 90  # far above the goal of 15 s, which the summary shows; the machine may be busy
FAULT_SECONDS = 8  # at least: longer than the nodes need to notice a fault

# `pause`: the longest time in which no node acknowledged a write. `slowest`: the longest request to an unharmed node.
Outcome = collections.namedtuple("Outcome", "story faults is_healed pause slowest writes failed_over")


class Round:
    def __init__(self, cluster, clients, seed, number):
        self.cluster = cluster
        self.clients = clients
        self.number = number
        self.random = random.Random(f"{seed}/{number}")
        self.primary = cluster.primary
        self.standby, self.other_standby = self.random.sample(cluster.standbys, 2)
        self.story = []
        self.faults = []
        self.repairs = []  # functions that end a fault
        self.outages = []  # [machine, from, until]: when requests to a machine may fail in any way
        self.allows_503 = True
        self.allows_full_disk = False
        self.harmed_at = time.time()

    def tell(self, event):
        self.story.append(event)
        self.cluster.note(event)

    def name(self, machine):
        part = (
            "primary"
            if machine is self.primary
            else "standby" if machine in (self.standby, self.other_standby) else "spare"
        )
        return f"{part} {machine.name}"

    def harm(self, machine, event):
        self.tell(event)
        self.harmed_at = time.time()
        self.clients.avoided.add(machine)
        self.outages.append([machine, time.time(), float("inf")])

    def kill(self, machine, part):
        self.harm(machine, f"kill {part} of {self.name(machine)}")
        machine.kill(part)
        if part == "machine" and self.cluster.wires.can_cut and self.random.random() < 0.5:
            self.tell("without resets")  # as after a loss of power
            self.repairs.append(self.cluster.wires.cut(machine, self.peers(machine), part, "both ways"))

    def freeze(self, machine, part):
        self.harm(machine, f"freeze {part} of {self.name(machine)}")
        machine.freeze(part)
        self.repairs.append(lambda: machine.thaw(part))

    def cut(self, machine, part, direction="both ways", peer=None):
        self.harm(machine, f"cut {direction} of {part} of {self.name(machine)}")
        if peer:
            self.harm(peer, f"only with {self.name(peer)}")
        self.repairs.append(self.cluster.wires.cut(machine, [peer] if peer else self.peers(machine), part, direction))

    def destroy(self, machine):
        self.harm(machine, f"destroy {self.name(machine)}")
        self.cluster.may_lack_copies = True
        machine.destroy()

    def damage(self, machine, what):
        self.harm(machine, f"damage {what} of {self.name(machine)}")
        machine.damage(what)

    def fill_disk(self, machine):
        self.harm(machine, f"fill the disk of {self.name(machine)}")
        self.allows_full_disk = True
        is_over = threading.Event()
        filler = threading.Thread(target=machine.fill_disk, args=[is_over], daemon=True)
        filler.start()
        self.repairs.append(lambda: (is_over.set(), filler.join()))

    def peers(self, machine):
        return [peer for peer in self.cluster.machines if peer is not machine]

    def await_writes(self):
        """Waits until each unharmed node has acknowledged a write that began after now."""
        since = time.time()

        def silent():
            self.cluster.running()
            served = {url_of(entry) for entry in self.clients.writes() if entry["began"] > since}
            return [
                machine.name
                for machine in self.cluster.machines
                if machine not in self.clients.avoided and machine.url not in served
            ]

        wait_for("writes through these nodes", silent, RECOVERY_SECONDS)

    def survive(self):
        """Lets the faults last until the other nodes have noticed them, and accept writes all the same."""
        time.sleep(max(0.0, self.harmed_at + FAULT_SECONDS - time.time()))
        self.await_writes()

    def repair(self):
        """Ends all faults, and starts the nodes that are off; last those that need a join token from the others."""
        if self.repairs or self.clients.avoided:
            self.cluster.note("the faults end")
        self.random.shuffle(self.repairs)
        while self.repairs:
            self.repairs.pop()()
        for machine in sorted(self.cluster.machines, key=lambda machine: not machine.data.exists()):
            if not machine.jvm:
                self.cluster.start(machine)

    def heal(self):
        self.repair()
        self.cluster.await_started()
        self.cluster.await_healed()
        for outage in self.outages:
            outage[2] = min(outage[2], time.time())
        self.clients.avoided.clear()
        self.await_writes()

    def play(self, kind, needs_all_copies, is_ordinary):
        self.cluster.note(f"round {self.number}: {kind.__name__}")
        epoch, noise = self.cluster.epoch, self.cluster.noise()
        self.clients.start(self.number)
        ended = None
        try:
            if needs_all_copies and self.cluster.may_lack_copies:
                self.cluster.await_copies()
            self.await_writes()
            kind(self)
            self.heal()
            ended = time.time()
            self.cluster.note("all has healed")
            self.faults += self.clients.finish() + self.wrong_answers()
            self.cluster.await_healed()
            if is_ordinary:
                self.faults += sorted(self.cluster.noise() - noise)
            is_healed = True
        except (Failed, TimeoutError) as error:
            ended, is_healed = ended or time.time(), False
            self.clients.is_over.set()
            self.faults += [str(error)] + self.wrong_answers()
        self.cluster.note(f"round {self.number} ends: {self.faults or 'passed'}")
        if self.faults:
            self.cluster.describe()
            self.clients.save(self.cluster.logs / f"round-{self.number}.jsonl")
        while self.repairs:
            self.repairs.pop()()
        times = sorted([entry["ended"] for entry in self.clients.writes() if entry["ended"] < ended] + [ended])
        pause = max((later - earlier for earlier, later in zip(times, times[1:])), default=0)
        slowest = max(
            (entry["ended"] - entry["began"] for entry in self.clients.requests() if not self.is_excused(entry)),
            default=0,
        )
        return Outcome(
            ", ".join(self.story), self.faults, is_healed, pause, slowest, len(times) - 1, self.cluster.epoch != epoch
        )

    def is_excused(self, entry):
        return any(
            url_of(entry) == machine.url and entry["ended"] >= since and entry["began"] <= until
            for machine, since, until in self.outages
        )

    def wrong_answers(self):
        def is_wrong(entry):
            if entry["status"] == DISK_FULL:
                return not self.allows_full_disk
            has_failed = entry["status"] == NO_ANSWER or entry["status"] == 503 and not self.allows_503
            return entry["error"] is not None or has_failed and not self.is_excused(entry)

        return [
            f"{entry['request']} at {time.strftime('%H:%M:%S', time.gmtime(entry['began']))} got "
            f"{entry['status'] or 'no answer'} {entry['reason']}"
            for entry in self.clients.requests()
            if is_wrong(entry)
        ]


def url_of(entry):
    """Returns the URL of the node that got a request."""
    return "/".join(entry["request"].split()[1].split("/")[:3])
