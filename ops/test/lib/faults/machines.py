"""A machine: a JVM with `serve`, its two embedded PostgreSQL servers, and its disk."""

import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time

from faults.waiting import Failed, wait_for
from faults.wires import DIRECTORY_PORT_OFFSET, run

JAVA = [
    "java",
    "-Xmx320m",
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-XX:MetaspaceSize=128m",
    "-XX:-UsePerfData",
]
# Without the optimizing compiler, AES-GCM is so slow that a clone would take 15 seconds.
JAVA += ["-Djdk.tls.client.cipherSuites=TLS_CHACHA20_POLY1305_SHA256"]
DISK_SIZE = "2g"
EXCERPT_LINES = 6
PARTS = ["JVM", "PostgreSQL", "machine"]  # "PostgreSQL" is the directory's server
# Files of the directory's server that can be overwritten with noise.
DAMAGES = {"control file": "global/pg_control", "WAL": "pg_wal/0*", "tables": "base/*/[0-9]*"}
UNUSED_BYTE = 4000  # of a page that is almost empty
NOISE = re.compile(r"^.*(?: SEVERE |maxLifetime).*|^\d{4}-.*\n.*\n\tat .*", re.M)


class Machine:
    def __init__(self, number, wires, war, folder, logs):
        self.name = "abcd"[number]
        self.host, self.port, self.prefix = wires.plug(number)
        self.url = f"http://{self.host}:{self.port}"
        self.war = war
        self.disk = folder / self.name
        self.data = self.disk / "data"
        self.directory_data = self.data / "directory/pgdata-18"
        self.temporary = folder / f"{self.name}.tmp"
        self.log = logs / f"{self.name}.log"
        self.options = {}  # of `serve`, in addition to those of all machines
        self.jvm = None  # also None while the JVM is meant to be off
        self.disks = 1  # counts the destroyed ones too
        self.disk.mkdir()
        self.has_own_disk = wires.can_cut
        if self.has_own_disk:
            run("mount", "-t", "tmpfs", "-o", f"size={DISK_SIZE}", "none", self.disk)

    def command(self, name, *options):
        return [
            *self.prefix,
            *JAVA,
            f"-Djava.io.tmpdir={self.temporary}",
            "-jar",
            self.war,
            name,
            "--data",
            self.data,
            *options,
        ]

    def start(self, options):
        options = options + [word for option in self.options.items() for word in option]
        shutil.rmtree(self.temporary, ignore_errors=True)
        self.temporary.mkdir()
        with open(self.log, "a") as log:
            self.jvm = subprocess.Popen(
                self.command("serve", "--host", self.host, "--port", str(self.port), "--url", self.url, *options),
                stdout=log,
                stderr=log,
                stdin=subprocess.DEVNULL,
                start_new_session=True,
            )

    def processes(self, part):
        """PostgreSQL is no child of the JVM. Its processes are those that work in this machine's folder."""
        found = [self.jvm.pid] if self.jvm and part != "PostgreSQL" else []
        if part == "JVM":
            return found
        folder = self.data / "directory" if part == "PostgreSQL" else self.disk
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                is_helper = part == "machine" and (process / "exe").readlink().is_relative_to(folder)
                if is_helper or (process / "cwd").readlink().is_relative_to(folder):
                    found.append(int(process.name))
        return found

    def send(self, part, number):
        """Signals the processes of a part, also those that are started meanwhile."""
        signalled = set()
        while new := set(self.processes(part)) - signalled:
            for pid in new:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, number)
            signalled |= new

    def freeze(self, part):
        self.send(part, signal.SIGSTOP)

    def thaw(self, part):
        self.send(part, signal.SIGCONT)

    def kill(self, part):
        self.freeze(part)  # or one process could react to the end of another
        self.send(part, signal.SIGKILL)
        if part != "PostgreSQL" and self.jvm:
            jvm, self.jvm = self.jvm, None
            jvm.wait()
        if part == "machine":
            wait_for(f"the end of {self.name}", lambda: self.processes(part), seconds=60)

    def stop(self):
        jvm = self.jvm
        jvm.terminate()
        wait_for(f"a clean stop of {self.name}", lambda: jvm.poll() is None and "it still runs", seconds=120)
        self.jvm = None

    def sql(self, statements):
        """Runs statements on the directory's server, as its superuser. Returns their output."""
        lines = (self.data / "directory/database.passwords").read_text().splitlines()
        password = next(line.split("=")[1] for line in lines if line.startswith("postgres="))
        address = f"host=127.0.0.1 port={self.port + DIRECTORY_PORT_OFFSET} user=postgres dbname=apidrive"
        command = [*self.prefix, "psql", "-XqAt", "-v", "ON_ERROR_STOP=1", address]
        environment = os.environ | {"PGPASSWORD": password}
        result = subprocess.run(command, input=";\n".join(statements), text=True, env=environment, capture_output=True)
        if result.returncode:
            raise Failed(f"psql has failed on {self.name}: {result.stderr}")
        return result.stdout.strip()

    def is_cloning(self):
        return (self.data / "directory/draft").exists()

    def dump_threads(self):
        self.send("JVM", signal.SIGQUIT)

    def log_excerpt(self):
        """Returns the last messages and, from a thread dump, where a start is stuck. A CI server keeps no logs."""
        text = self.log.read_text(errors="replace") if self.log.exists() else ""
        messages = re.findall(r"^\d{4}-\d\d-\d\dT(.{,170})", text, re.M)
        stacks = dict(re.findall(r'^"(main|apidrive-start)" ((?:.+\n)+)', text.split("Full thread dump")[-1], re.M))
        stack = stacks.get("apidrive-start") or stacks.get("main", "")
        lines = [] if "JettyServer.join" in stack else stack.splitlines()
        own_frames = [line for line in lines[EXCERPT_LINES:] if "apidrive." in line]
        return messages[-EXCERPT_LINES:] + lines[:EXCERPT_LINES] + own_frames

    def save_postgresql_log(self):
        with contextlib.suppress(FileNotFoundError):
            shutil.copy(self.data / "directory/postgresql.log", self.log.with_suffix(f".postgresql.{self.disks}.log"))

    def destroy(self):
        self.kill("machine")
        self.save_postgresql_log()
        self.disks += 1
        shutil.rmtree(self.data, ignore_errors=True)

    def damage(self, what):
        """Overwrites files of the directory's server, and kills it."""
        self.freeze("PostgreSQL")
        for file in self.directory_data.glob(DAMAGES[what]):
            with contextlib.suppress(FileNotFoundError), open(file, "r+b") as opened:
                opened.write(os.urandom(file.stat().st_size))
        self.kill("PostgreSQL")

    def flip_bit(self, file):
        """Sets a bit in the first page of a table or index. Only the page's checksum shows that."""
        with open(self.directory_data / file, "r+b") as opened:
            opened.seek(UNUSED_BYTE)
            opened.write(b"\x01")

    def count_logged(self, text):
        return self.log.read_text(errors="replace").count(text)

    def noise(self):
        """Returns the errors, stack traces and misleading advice in the log."""
        return [f"{self.name} has logged {lines}" for lines in NOISE.findall(self.log.read_text(errors="replace"))]

    def fill_disk(self, is_over):
        """Takes all free space, and all that becomes free, until the event `is_over` is set."""
        with open(self.disk / "filler", "wb") as filler:
            while not is_over.is_set():
                with contextlib.suppress(OSError):
                    os.posix_fallocate(
                        filler.fileno(), os.fstat(filler.fileno()).st_size, shutil.disk_usage(self.disk).free
                    )
                time.sleep(0.1)
        (self.disk / "filler").unlink()

    def remove(self):
        self.destroy()
        if self.has_own_disk:
            run("umount", "--lazy", self.disk)
