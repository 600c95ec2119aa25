"""Real clients that stay attached to the drive. They are samples too, and must transfer nothing again."""

import collections
import json
import os
import subprocess
import types
import urllib.parse
from xml.etree import ElementTree

from faults.waiting import Failed
from syncing.client import CHUNK_BYTES, Client
from syncing.proxy import Proxy
from upgrading.samples import Sample
from upgrading.web import PASSWORD, expect, noise

FILES = 60  # that each client writes


class SyncApps(Sample):
    """A computer of Ada and one of Ben with nextcloudcmd, behind a load balancer that counts their requests."""

    PROPFIND = """<propfind xmlns="DAV:" xmlns:oc="http://owncloud.org/ns"><prop>
        <getetag/><getcontentlength/><oc:id/><oc:fileid/><oc:checksums/></prop></propfind>"""
    DESKTOP = {"User-Agent": "Mozilla/5.0 (Linux) mirall/3.7.3"}

    def __init__(self, drive):
        self.drive = drive
        self.proxy = Proxy([machine.url for machine in drive.cluster.machines])
        options = types.SimpleNamespace(chunk_bytes=CHUNK_BYTES, parallel=4)
        self.clients = [Client(drive.folder / person.name, self.proxy.url, person, options)
                        for person in (drive.ada, drive.ben)]
        self.sync()
        ada = self.clients[0]
        self.share = next(path for path in ada.tree() if path.endswith("/2026/a.jpg")).removesuffix("2026/a.jpg")
        for folder in ("", "team (group)/", self.share):
            ada.create_folder(folder + "synced")
            ada.write(folder + "synced/in chunks", noise(folder, 3 * CHUNK_BYTES))
            for number in range(FILES // 3):
                ada.write(f"{folder}synced/{number}.txt", noise(folder + str(number), number * 1_000))
        self.sync()

    def sync(self):
        """Returns the requests that have transferred or changed a file."""
        self.proxy.reset()
        for client in self.clients:
            client.sync()
        return [request for request in self.proxy.requests
                if request.path.startswith("/remote.php/") and request.method != "PROPFIND"]

    def observe(self):
        expect("the transfers of a sync", self.sync(), [])
        methods = collections.Counter(request.method for request in self.proxy.requests)
        files = sum(content is not None for client in self.clients for content in client.tree().values())
        print(f"  nextcloudcmd has {files} files, and transfers none; it sends {methods['PROPFIND']} PROPFINDs")
        seen = {f"computer of {client.name}": client.tree() for client in self.clients}
        for person in (self.drive.ada, self.drive.ben):
            seen[f"server of {person.name}"] = self.properties(person, f"/remote.php/dav/files/{person.name}/")
        return seen

    def properties(self, person, folder):
        """Returns the ids of all that is below a folder, and the ETags of the files."""
        listing = self.drive.app(person).send("PROPFIND", folder, self.PROPFIND, self.DESKTOP | {"Depth": "1"})
        found = {}
        for response in list(ElementTree.fromstring(listing.body))[1:]:
            path = response.findtext("{*}href")
            values = {value.tag.split("}")[1]: "".join(value.itertext()) for value in response.find(".//{*}prop")}
            if path.endswith("/"):
                del values["getetag"]  # a new one only makes the client list the folder
                found |= self.properties(person, path)
            found[urllib.parse.unquote(path)] = values
        return found

    def resume(self):
        self.sync()
        ada, ben = self.clients
        for folder in ("team (group)/", self.share):
            ada.write(folder + "synced/1.txt", b"changed after the upgrade")
        expect("the transfers of two changed files", [request.method for request in self.sync()],
               ["PUT", "PUT", "GET", "GET"])
        for folder in ("team (group)/", "Photos/"):
            expect("Ben's copy", (ben.folder / folder / "synced/1.txt").read_bytes(), b"changed after the upgrade")
        self.drive.ada.browser.send("POST", "/api/drive/files/ada/synced/?move=renamed/")
        expect("the transfers of a renamed folder", self.sync(), [])
        expect("its files", "renamed/1.txt" in ada.tree(), True)
        expect("the conflicts", ada.conflict_copies | ben.conflict_copies, set())


class Restic(Sample):
    """A repository in a bucket of an account of its own."""

    def __init__(self, drive):
        key = drive.add_person("rex").credential("access-key")
        self.source = drive.folder / "home"
        self.source.mkdir()
        for number in range(FILES):
            (self.source / str(number)).write_bytes(noise(number, number * 8_000))
        self.environment = os.environ | {
            "RESTIC_REPOSITORY": f"s3:{drive.s3_url}/backup",
            "RESTIC_PASSWORD": PASSWORD,
            "RESTIC_CACHE_DIR": str(drive.folder / "restic"),
            "AWS_ACCESS_KEY_ID": key["User"],
            "AWS_SECRET_ACCESS_KEY": key["Secret"],
        }
        self.run("init")
        print(f"  restic adds {self.back_up()} bytes")

    def run(self, *arguments):
        result = subprocess.run(["restic", *arguments], env=self.environment, cwd=self.source, capture_output=True)
        if result.returncode:
            raise Failed(f"restic {arguments[0]}: {result.stderr.decode()}")
        return result.stdout

    def back_up(self):
        """Returns the number of bytes that are new to the repository."""
        return json.loads(self.run("backup", "--json", "--force", ".").splitlines()[-1])["data_added"]

    def observe(self):
        self.run("check", "--read-data")
        return {"snapshots": json.loads(self.run("snapshots", "--json"))}

    def resume(self):
        expect("the bytes that a second backup adds", self.back_up(), 0)
        print("  restic has read all its data, and a second backup adds 0 bytes")


ALL = [SyncApps, Restic]
