"""Connects the machines: on loopback, or each in a network namespace, where links can be cut."""

import os
import random
import socket
import subprocess
import sys

DIRECTORY_PORT_OFFSET = 10_000  # the node's default
FREE_PORTS = range(20_000, 22_700)  # also with the offset below the ports of outgoing connections
HTTP_PORT = 8080
CLIENTS = "10.0.0.254"
ISOLATED = "FAILURES_ISOLATED"

# What a cut drops: packets "to" or "from" the victim, with the port as destination or source.
DIRECTIONS = {
    "both ways": [("to", "dport"), ("to", "sport"), ("from", "dport"), ("from", "sport")],
    "incoming packets": [("to", "dport"), ("to", "sport")],
    "outgoing packets": [("from", "dport"), ("from", "sport")],
    "incoming connections": [("to", "dport"), ("from", "sport")],
    "outgoing connections": [("from", "dport"), ("to", "sport")],
}


def run(*command, stdin=None):
    subprocess.run(command, input=stdin, text=True, check=True)


def isolate():
    """Restarts this program in new network and mount namespaces, so that its links and mounts end with it."""
    if ISOLATED not in os.environ:
        os.execvpe("unshare", ["unshare", "--net", "--mount", sys.executable, *sys.argv], os.environ | {ISOLATED: "1"})


class Loopback:
    can_cut = False

    def __init__(self):
        self.ports = iter(random.sample(FREE_PORTS, len(FREE_PORTS)))

    def reconnect_all(self):
        pass

    def plug(self, number):
        """Returns a machine's host, its HTTP port, and what precedes a command that runs there."""
        while True:
            port = next(self.ports)
            with socket.socket() as http, socket.socket() as directory:
                try:
                    http.bind(("", port))
                    directory.bind(("", port + DIRECTORY_PORT_OFFSET))
                    return "127.0.0.1", port, []
                except OSError:
                    continue


class Namespaces:
    """Needs isolate(). Cuts never affect the clients, so that they would notice a node that answers from old data."""

    can_cut = True

    def __init__(self, count):
        os.makedirs("/run/netns", exist_ok=True)
        run("mount", "-t", "tmpfs", "none", "/run/netns")
        run(
            "ip",
            "-batch",
            "-",
            stdin=f"""link set lo up
            link add switch up type bridge
            address add {CLIENTS}/24 dev switch
            route add local 10.128.0.0/9 dev lo\n""",
        )
        for number in range(count):
            run(
                "ip",
                "-batch",
                "-",
                stdin=f"""netns add machine{number}
                link add wire{number} up master switch type veth peer name eth0 netns machine{number}\n""",
            )
            run(
                "ip",
                "-netns",
                f"machine{number}",
                "-batch",
                "-",
                stdin=f"""link set lo up
                link set eth0 up
                address add {self.plug(number)[0]}/24 dev eth0
                route add default via {CLIENTS}\n""",
            )
        self.cuts = []

    def plug(self, number):
        return f"10.0.0.{number + 1}", HTTP_PORT, ["nsenter", f"--net=/run/netns/machine{number}"]

    def cut(self, victim, peers, part, direction):
        """Silently drops packets between the victim and the peers; returns the function that ends this."""
        http, directory = HTTP_PORT, HTTP_PORT + DIRECTORY_PORT_OFFSET
        ports = {"JVM": http, "PostgreSQL": directory, "machine": f"{{ {http}, {directory} }}"}[part]
        rules = {machine: [] for machine in (victim, *peers)}
        for peer in peers:
            for way, field in DIRECTIONS[direction]:
                sender, receiver = (peer, victim) if way == "to" else (victim, peer)
                rules[receiver].append(f"ip saddr {sender.host} tcp {field} {ports} drop;")
        table = f"table ip cut{len(self.cuts)}"
        for machine, lines in rules.items():
            run(
                *machine.prefix,
                "nft",
                "-f",
                "-",
                stdin=f"{table} {{ chain input {{ type filter hook input priority 0; {' '.join(lines)} }}; }}\n",
            )

        def reconnect():
            for machine in rules:
                run(*machine.prefix, "nft", f"add {table}; delete {table}")

        self.cuts.append(reconnect)
        return reconnect

    def reconnect_all(self):
        while self.cuts:
            self.cuts.pop()()
