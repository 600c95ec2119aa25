"""Random changes by two clients, S3 and the browser's API, and the check that no version is lost."""

import itertools
import random

from syncing.client import CHUNK_BYTES, Failed, digest
from syncing.drive import S3
from syncing.proxy import FAULTS

# Few names, so that changes meet. The client itself refuses names with blanks at their ends or control characters.
FILES = ["a.txt", "A.txt", "ä b+c#%.txt", "e\u0301", "\u00e9", "100%25", "a;b=c?d", "<it's \"&amp;\">"]
FILES += ["😀", "a\\b", "x" * 180]
FOLDERS = ["one/", "two/", "f ö+%2F#;/", "文書/"]
SIZES = [20, 20, 5_000, 70_000, 3 * CHUNK_BYTES + 1]  # in the directory's row, one chunk, two, an upload in parts
MAX_DEPTH = 5
MAX_CHANGES = 4  # of each writer in a round
SETTLING_SYNCS = 4  # of each client: a conflict or a change during a sync can take another


def require_equal(expected, actual, name):
    if expected != actual:
        paths = sorted(path for path in expected | actual if expected.get(path, 0) != actual.get(path, 0))
        lines = [f"  {path}: {expected.get(path, 'missing')} / {actual.get(path, 'missing')}" for path in paths]
        raise Failed("\n".join([f"the drive and {name} differ:", *lines]))


class Rounds:
    def __init__(self, seed, drive, clients, proxy):
        self.random = random.Random(seed)
        self.drive, self.s3, self.clients, self.proxy = drive, S3(drive), clients, proxy
        self.story = []
        self.written = {}  # the digest of each version, and its line of the story
        self.replaced = set()  # the versions that may be in the history: a writer has overwritten or deleted them
        self.unsent = {client: set() for client in clients}  # the versions that the client may not have uploaded yet
        self.recent = []  # the files that were written in this round
        # If a sync would leave no file as it is, nextcloudcmd 3.7 waits forever for a confirmation.
        self.write(drive, {}, "never changed")

    def play(self):
        self.story.append("round")
        self.recent.clear()
        self.drive.sign_in()
        for writer in self.random.sample([*self.clients, self.drive, self.s3], 4):
            for _ in range(self.random.randint(1, MAX_CHANGES)):
                self.change(writer)
        for client in self.random.sample(self.clients, 2):
            self.sync(client, self.random.choice([None, self.interruption, self.interruption, self.race]))

    def change(self, writer):
        tree = writer.tree()
        inside = [path for path in sorted(tree) if path.startswith(tuple(self.drive.buckets))]
        bucket = self.random.choice(self.drive.buckets)
        folder = self.random.choice([path for path in inside if path.startswith(bucket) and not tree[path]])
        existing = [path for path in inside if path not in self.drive.buckets]
        path = self.random.choice(existing) if existing else None
        kind = self.random.choice(["add", "add", "add", "folder", "edit", "conflict", "move", "move", "delete"])
        contested = [path for path in self.recent if path[: path.rindex("/") + 1] in tree]
        if kind == "conflict" and contested:
            self.write(writer, tree, self.random.choice(contested))
        elif kind == "edit" and path and tree[path]:
            self.write(writer, tree, path)
        elif kind == "delete" and path:
            self.story.append(f"{writer.name} deletes {path}")
            below = [tree[other] for other in tree if other == path or not tree[path] and other.startswith(path)]
            self.replace(writer, below)
            writer.delete(path)
        elif kind == "move" and path and writer is not self.s3:
            to = folder + self.random.choice(FILES if tree[path] else FOLDERS)
            if to not in tree and (tree[path] or not to.startswith(path) and to.count("/") <= MAX_DEPTH):
                self.story.append(f"{writer.name} moves {path} to {to}")
                writer.move(path, to)
        elif kind == "folder":
            path = folder + self.random.choice(FOLDERS)
            if path not in tree and path.count("/") <= MAX_DEPTH:
                self.story.append(f"{writer.name} creates {path}")
                writer.create_folder(path)
        else:
            self.write(writer, tree, folder + self.random.choice(FILES))

    def write(self, writer, tree, path):
        data = self.random.randbytes(self.random.choice(SIZES))
        self.story.append(f"{writer.name} writes {path}: {len(data)} bytes, {digest(data)[:8]}")
        self.replace(writer, [tree.get(path)])
        self.written[digest(data)] = self.story[-1]
        self.unsent.get(writer, set()).add(digest(data))
        self.recent.append(path)
        writer.write(path, data)
        return digest(data)

    def replace(self, writer, versions):
        self.replaced.update(versions)
        for version in self.unsent.get(writer, set()).intersection(versions):
            self.written.pop(version, None)  # its own author has destroyed it

    def interruption(self):
        """Lets the network fail at one of the transfers or changes of a sync."""
        countdown, fault = itertools.count(self.random.randrange(6), -1), self.random.choice(FAULTS)

        def before(method, path):
            if "/dav/" in path and method != "PROPFIND" and next(countdown) == 0:
                self.story.append(f"the network fails {fault}: {method} {path}")
                return fault
            return None

        return before

    def race(self):
        """Writes a file through S3 just before the client's first upload or deletion of it arrives."""
        is_done = []

        def before(method, path):
            path = self.in_tree(path)
            if method in ("PUT", "DELETE") and path.rsplit("/")[-1] in FILES and not is_done:
                is_done.append(True)
                self.story.append(f"just before {method}:")
                # The client sends no condition with a deletion or with a new file.
                self.replaced.add(self.write(self.s3, self.drive.tree(), path))

        return before

    def sync(self, client, disturbance=None):
        """Returns whether the sync has succeeded. Conflicts can fail it, but the node must never fail."""
        disturb = disturbance and disturbance()

        def before(method, path):
            if method == "DELETE":
                self.excuse_subfolders(self.in_tree(path))
            return disturb and disturb(method, path)

        self.proxy.reset(before)
        has_succeeded = client.try_sync()
        self.story.append(f"{client.name} syncs" + ("" if has_succeeded else " and fails"))
        for method, path, _, status in self.proxy.requests:
            if "/dav/uploads/" in path or "/dav/" in path and (method, status) != ("PROPFIND", 207):
                self.story.append(f"    {status} {method} {path}")
        if any(request.status >= 500 for request in self.proxy.requests):
            raise Failed("a node has failed")
        if has_succeeded:
            self.unsent[client].clear()
        return has_succeeded

    def in_tree(self, url_path):
        return url_path.partition(f"/dav/files/{self.drive.name}/")[2]

    def excuse_subfolders(self, folder):
        """nextcloudcmd 3.7 deletes a folder although it has just listed a new file in one of its subfolders."""
        for path, version in self.drive.tree().items():
            if path.startswith(folder + "/") and "/" in path[len(folder) + 1 :]:
                self.replaced.add(version)

    def settle(self):
        """Syncs until the drive and both clients agree."""
        for _ in range(SETTLING_SYNCS):
            have_succeeded = [self.sync(client) for client in self.clients]
            if all(have_succeeded) and all(client.tree() == self.drive.tree() for client in self.clients):
                return
        for client in self.clients:
            self.story.append(client.warnings())
            require_equal(self.drive.tree(), client.tree(), client.name)
        raise Failed("the clients agree with the drive, but their syncs go on failing")

    def check_versions(self):
        """Call it last, because it empties the trash. Returns a summary."""
        files = set(self.drive.tree().values()) - {None}
        copies = set().union(*(client.conflict_copies for client in self.clients))
        history = self.drive.restore_all()
        unknown = (files | copies | history) - self.written.keys() - self.replaced
        faults = [f"nobody wrote {version}" for version in unknown]
        for version, line in self.written.items():
            if version not in files | copies | history:
                faults.append("lost: " + line)
            elif version not in files | copies | self.replaced:
                faults.append("only in the history, although nobody replaced it: " + line)
        if faults:
            raise Failed("\n".join(faults))
        interruptions = sum(line.startswith("the network fails") for line in self.story)
        resumed = sum(line.startswith("    207 PROPFIND") for line in self.story)
        return (
            f"{len(self.written)} versions, {len(files)} of them current, {len(copies)} conflict copies, "
            f"{interruptions} interruptions, {resumed} resumed uploads"
        )
