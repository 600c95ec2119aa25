"""People who work in the browser and in synced folders. The number and the sizes of their files stay the same."""

import contextlib
import datetime
import os
import random
import secrets
import struct
import time
import types
import zlib

from faults.waiting import wait_for
from soaking.account import RETRY_SECONDS, Account, require_equal
from syncing.client import CHUNK_BYTES, Client, digest

FILES = 60  # of each person
FOLDERS = 4
SIZES = {"txt": 2_000, "md": 12_000, "png": 49_152, "bin": 150_000, "dat": 400_000}
PICTURE_WIDTH = 256  # grey pixels of one byte
PATHS = [f"docs/{number % FOLDERS}/file-{number}.{list(SIZES)[number % len(SIZES)]}" for number in range(FILES)]
WORDS = [secrets.token_hex(4) for _ in range(5_000)]
SHARE_SECONDS = RETRY_SECONDS  # so that a repeated request still names a time in the future
CHANGED_FILES = 5  # before a rewind or a sync
TUS = {"Tus-Resumable": "1.0.0", "Upload-Metadata": "private", "Content-Type": "application/offset+octet-stream"}


def new_content(path):
    kind = path.rsplit(".")[-1]
    if kind in ("txt", "md"):
        return " ".join(random.choices(WORDS, k=SIZES[kind] // len(WORDS[0]))).encode()[: SIZES[kind]]
    return new_picture() if kind == "png" else os.urandom(SIZES[kind])


def new_picture():
    height = SIZES["png"] // PICTURE_WIDTH
    rows = b"".join(b"\0" + os.urandom(PICTURE_WIDTH) for _ in range(height))
    chunks = [b"IHDR" + struct.pack(">IIB4x", PICTURE_WIDTH, height, 8), b"IDAT" + zlib.compress(rows), b"IEND"]
    framed = (struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) for chunk in chunks)
    return b"\x89PNG\r\n\x1a\n" + b"".join(framed)


def timestamp(seconds_from_now):
    moment = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds_from_now)
    return moment.strftime("%Y-%m-%dT%H:%M:%S.%fZ")


class Person:
    """Uses the API of the browser. `expected` lacks the files whose last change had no clear outcome."""

    def __init__(self, cluster):
        self.account = Account(cluster)
        self.expected = {}
        for path in PATHS:
            self.upload(path)

    def step(self):
        self.account.renew_session()
        for path in set(PATHS) - set(self.expected):
            self.upload(path)
        actions = [self.upload, self.download, self.browse] * 2
        actions += [self.upload_resumably, self.abandon_upload, self.move, self.replace, self.share, self.search]
        random.choice(actions)(random.choice(PATHS))

    @contextlib.contextmanager
    def restoring(self, *paths):
        """Surrounds changes after which the files must be as before."""
        before = {path: self.expected.pop(path) for path in paths}
        yield
        self.expected |= before
        for path in paths:
            self.download(path)

    def upload(self, path, write=None):
        self.expected.pop(path, None)
        data = new_content(path)
        (write or self.account.write)(path, data)
        self.expected[path] = digest(data)

    def upload_resumably(self, path):
        self.upload(path, self.write_with_tus)

    def write_with_tus(self, path, data):
        headers = self.account.exchange("POST", "drive/upload", data, TUS | {"Upload-Length": len(data)}).headers
        target = f"{self.account.route(path)}?root={headers['Object-Location'].split('/')[-1]}"
        self.account.exchange("PUT", target, None, {"Apidrive-Key": headers["Apidrive-Key"]})

    def abandon_upload(self, path):
        data = new_content(path)
        self.account.exchange("POST", "drive/upload", data, TUS | {"Upload-Length": 2 * len(data)})

    def download(self, path):
        found = digest(self.account.send("GET", self.account.route(path)))
        require_equal("a download", {path: found}, {path: self.expected[path]})

    def browse(self, path):
        picture = random.choice([other for other in PATHS if other.endswith(".png")])
        for shown, query in ((os.path.dirname(path) + "/", ""), (path, "?activity"), (picture, "?thumbnail=96")):
            self.account.send("GET", self.account.route(shown) + query)

    def search(self, path):
        for word in (os.path.basename(path), random.choice(WORDS)):
            self.account.send("GET", "drive/search?q=" + word)

    def move(self, path):
        elsewhere = random.choice(self.account.buckets) + secrets.token_hex(8)  # in the person's or the group's space
        with self.restoring(path):
            self.account.move(path, elsewhere)
            self.account.move(elsewhere, path)

    def replace(self, path):
        del self.expected[path]
        self.account.delete(path)
        self.upload(path)

    def share(self, path):
        link = {"Space": self.account.name, "Path": path, "EndsAt": timestamp(SHARE_SECONDS)}
        self.account.ask("POST", "drive/shares", link)

    def verify(self):
        require_equal(self.account.name, self.account.downloaded_tree(), self.expected)


class Rewinder(Person):
    """Overwrites and deletes files, and undoes that with a rewind."""

    def step(self):
        super().step()
        time.sleep(1)  # keeps the changes clearly before and after the moment
        moment, top = timestamp(-0.5), self.account.route("")
        deleted, *overwritten = random.sample(PATHS, CHANGED_FILES)
        with self.restoring(deleted, *overwritten):
            self.account.delete(deleted)
            for path in overwritten:
                self.account.write(path, new_content(path))
            self.account.send("POST", f"{top}?rewind={moment}")
            wait_for("the rewind", lambda: not self.account.ask("GET", top + "?rewind")["IsFinished"], RETRY_SECONDS)


class SyncedFolders:
    """Two computers with nextcloudcmd, on different nodes. One changes files, and the other must follow."""

    def __init__(self, cluster):
        self.account = Account(cluster)
        options = types.SimpleNamespace(chunk_bytes=CHUNK_BYTES, parallel=2)
        self.laptop, self.desktop = (
            Client(cluster.folder / name, machine.url, self.account, options)
            for name, machine in zip(("laptop", "desktop"), cluster.machines)
        )
        self.expected = {}
        for path in PATHS:
            (self.laptop.folder / path).parent.mkdir(parents=True, exist_ok=True)
            self.write(path)

    def write(self, path):
        data = new_content(path)
        self.laptop.write(path, data)
        self.expected[path] = digest(data)

    def step(self):
        self.sync_laptop()  # completes an interrupted sync, which would conflict with further changes
        deleted, moved, *edited = random.sample(list(self.expected), CHANGED_FILES)
        self.laptop.move(moved, renamed(moved))
        self.laptop.delete(deleted)
        del self.expected[deleted]
        for path in (renamed(deleted), *edited):
            self.write(path)
        self.sync()

    def sync_laptop(self):
        """Learns the new names only afterwards, because the client undoes a rename that got 503."""
        self.laptop.sync()
        paths = {content: path for path, content in self.laptop.tree().items()}
        self.expected = {paths.get(content, path): content for path, content in self.expected.items()}

    def sync(self):
        self.sync_laptop()
        self.desktop.sync()
        require_equal("the second computer", self.desktop.tree(), self.expected)

    def verify(self):
        self.sync()
        require_equal("the synced account", self.account.downloaded_tree(), self.expected)


def renamed(path):
    return f"{os.path.dirname(path)}/{secrets.token_hex(8)}{os.path.splitext(path)[1]}"
