"""A folder that nextcloudcmd keeps in sync, and the person who works in it."""

import contextlib
import hashlib
import itertools
import os
import sqlite3
import subprocess

CHUNK_BYTES = 300_000  # of an upload, by default
SYNC_SECONDS = 300
FOLDER_TYPE = 2  # in the client's database
CONFLICT = "(conflicted copy"
# The client finds changes by size and time in whole seconds, so each write gets a time of its own.
TIMES = itertools.count(1_600_000_000, 10)


class Failed(Exception):
    pass


def digest(data):
    return hashlib.sha256(data).hexdigest()


class Client:
    """Paths are relative to the synced folder. That of a folder ends in a slash."""

    def __init__(self, home, url, drive, options):
        self.chunk_bytes, self.parallel = options.chunk_bytes, options.parallel
        self.name = home.name
        self.home = home
        self.folder = self.home / "synced"
        self.removed = self.home / "removed"  # keeps inodes in use: the client takes a reused one for a move
        self.log = self.home / "log"
        self.folder.mkdir(parents=True)
        self.removed.mkdir()
        self.command = ["nextcloudcmd", "--non-interactive", "--trust", "-u", drive.name, "-p", drive.app_password]
        self.command += [self.folder, url]
        self.conflict_copies = set()  # their digests

    def try_sync(self):
        """Returns whether the client reports success. Takes its conflict copies away, as a person would."""
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.home), "LC_ALL": "C.UTF-8"}
        environment |= {f"OWNCLOUD_{kind}CHUNK_SIZE": str(self.chunk_bytes) for kind in ("", "MIN_", "MAX_")}
        environment["OWNCLOUD_MAX_PARALLEL"] = str(self.parallel)
        with open(self.log, "w") as log:
            try:
                status = subprocess.run(self.command, env=environment, stdout=log, stderr=log, timeout=SYNC_SECONDS)
            except subprocess.TimeoutExpired:
                last = self.log.read_text(errors="replace").splitlines()[-30:]
                raise Failed("\n".join([f"the sync of {self.name} does not end:", *last])) from None
        for path, content in self.tree().items():
            if CONFLICT in path:
                self.conflict_copies.add(content)
                self.delete(path)
        for journal in self.folder.glob(".sync_*.db"):
            # The client would wait 25 seconds before it tries a failed file again.
            with contextlib.closing(sqlite3.connect(journal)) as database, database:
                database.execute("DELETE FROM blacklist")
                if status.returncode:
                    # nextcloudcmd 3.7 stores the new tag of a folder before it has moved a file out of it.
                    database.execute("UPDATE metadata SET md5 = '_invalid_' WHERE type = ?", (FOLDER_TYPE,))
        return status.returncode == 0

    def sync(self):
        if not self.try_sync():
            raise Failed(f"the sync of {self.name} failed:\n{self.warnings()}")

    def warnings(self):
        lines = self.log.read_text(errors="replace").splitlines()
        return "\n".join([line for line in lines if "[ warning" in line or "[ critical" in line][-12:])

    def tree(self):
        """Maps each path to the digest of its file, or to None for a folder. Leaves out the client's own files."""
        tree = {}
        for path in self.folder.rglob("*"):
            relative = str(path.relative_to(self.folder))
            if path.is_dir():
                tree[relative + "/"] = None
            elif not path.name.startswith("."):
                tree[relative] = digest(path.read_bytes())
        return tree

    def write(self, path, data):
        time = next(TIMES)
        (self.folder / path).write_bytes(data)
        os.utime(self.folder / path, (time, time))

    def create_folder(self, path):
        (self.folder / path).mkdir()

    def move(self, path, to):
        (self.folder / path).rename(self.folder / to)

    def delete(self, path):
        (self.folder / path).rename(self.removed / str(next(TIMES)))
