"""Measures the nodes. The name of a value is its kind, a colon, and where it was measured."""

import collections
import contextlib
import os
import pathlib
import re
import subprocess
import time

from soaking import databases
from soaking.account import Account
from soaking.ageing import RETENTIONS

PROBE_BYTES = 100_000
JCMD = ["jcmd", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"]
JCMD_SECONDS = 60
CONNECTIONS = "SELECT count(*) FROM pg_stat_activity WHERE client_port IS NOT NULL"
WAL_LIMIT = "SELECT pg_size_bytes(current_setting('max_wal_size')) + pg_size_bytes(current_setting('wal_keep_size'))"
WAL_WRITTEN = """
    SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - '0/0'"""
TABLES = "SELECT relid::regclass, pg_table_size(relid), pg_indexes_size(relid) FROM pg_stat_user_tables"


class Resources:
    def __init__(self, cluster):
        self.cluster = cluster

    def step(self):
        self.cluster.await_healed()
        values = {"load: machine": os.getloadavg()[0]}
        for machine in self.cluster.machines:
            values |= of_processes(machine) | of_files(machine) | of_tables(machine, "node", machine.name)
            for server in databases.FOLDERS:
                values |= of_server(machine, server)
        return values | of_tables(self.cluster.primary, "directory", "primary")


def status(pid, field):
    """Returns a number from /proc; 0 if the process has ended."""
    with contextlib.suppress(OSError):
        if found := re.search(field + r":\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text()):
            return int(found[1])
    return 0


def of_processes(machine):
    """The histogram follows a full garbage collection. It is saved, because it shows which class leaks."""
    pid = machine.jvm.pid
    histogram = subprocess.check_output([*JCMD, str(pid), "GC.class_histogram"], text=True, timeout=JCMD_SECONDS)
    machine.log.with_suffix(time.strftime(".heap-%d-%H%M.txt")).write_text(histogram)
    others = set(machine.processes("machine")) - {pid}
    return {
        f"heap: {machine.name}": int(histogram.split()[-1]),
        f"JVM memory: {machine.name}": status(pid, "VmRSS") << 10,
        f"PostgreSQL memory: {machine.name}": sum(status(other, "RssAnon") for other in others) << 10,
        f"threads: {machine.name}": status(pid, "Threads"),
        f"descriptors: {machine.name}": len(os.listdir(f"/proc/{pid}/fd")),
    }


def of_files(machine):
    """Measures all files but tables and WAL: temporary files, logs, Raft's state, and what a clone leaves behind."""
    values = collections.Counter()
    servers = [databases.data_folder(machine, server) for server in databases.FOLDERS]
    skipped = {server / part for server in servers for part in ("base", "pg_wal")}
    for name, top in (("data", machine.data), ("temporary", machine.temporary)):
        for folder, children, files in os.walk(top):
            children[:] = [child for child in children if pathlib.Path(folder, child) not in skipped]
            for file in files:
                with contextlib.suppress(FileNotFoundError):
                    values[f"file bytes: {machine.name} {name}"] += os.lstat(os.path.join(folder, file)).st_size
                    values[f"files: {machine.name} {name}"] += 1
    return dict(values)


def of_server(machine, server):
    queries = {
        "connections": CONNECTIONS,
        "replication slots": "SELECT count(*) FROM pg_replication_slots",
        "database bytes": "SELECT pg_database_size(current_database())",
        "file bytes": "SELECT COALESCE(sum(size), 0) FROM pg_ls_tmpdir()",
        "WAL bytes": "SELECT sum(size) FROM pg_ls_waldir()",
        "WAL limit": WAL_LIMIT,
        "WAL written": WAL_WRITTEN,
    }
    with databases.connect(machine, server) as run:
        return {f"{kind}: {machine.name} {server}": int(run(query)[0][0]) for kind, query in queries.items()}


def of_tables(machine, server, place):
    values = {}
    with databases.connect(machine, server) as run:
        for table, table_bytes, index_bytes in run(TABLES):
            values[f"rows: {place} {table}"] = run(f"SELECT count(*) FROM {table}")[0][0]
            values[f"table bytes: {place} {table}"] = table_bytes
            values[f"index bytes: {place} {table}"] = index_bytes
        for name, retention in RETENTIONS[server].items():
            values[f"overdue: {place} {name}"] = run(retention.count_overdue())[0][0]
    return values


class Latency:
    """Times the same requests again and again, and a reference that only the load of the machine can slow down."""

    def __init__(self, cluster):
        self.account = account = Account(cluster)
        reference = ["dd", "if=/dev/urandom", f"of={cluster.folder}/reference", "bs=1M", "count=1", "conv=fsync"]
        self.probes = {
            "reference": lambda: subprocess.run(reference, check=True, capture_output=True),
            "upload": lambda: account.write("docs/probe", os.urandom(PROBE_BYTES)),
            "download": lambda: account.send("GET", account.route("docs/probe")),
            "listing": lambda: account.send("GET", account.route("docs/")),
            "search": lambda: account.send("GET", "drive/search?q=probe"),
        }

    def step(self):
        self.account.renew_session()
        values = {}
        for name, probe in self.probes.items():
            began = time.monotonic()
            probe()
            values[f"milliseconds: {name}"] = round(1000 * (time.monotonic() - began), 1)
        reference = values["milliseconds: reference"]
        requests = [name for name in self.probes if name != "reference"]
        return values | {f"relative latency: {name}": values[f"milliseconds: {name}"] / reference for name in requests}
