"""The kinds of data. Each class stores its kind with the old build.

`observe` returns what must read the same after the upgrade, and `resume` goes on with what was begun before it.
"""

import base64
import hashlib
import hmac
import http.server
import json
import os
import threading
import time
import urllib.parse

import boto3

from faults.waiting import Failed, wait_for
from upgrading.web import FILES, PASSWORD, expect, file_url, noise

CHUNK_BYTES = 65_536
MIN_PART_BYTES = 5 << 20
JOB_SECONDS = 300
TOTP_SECONDS = 30
SHARD_KEY = "the-key-of-the-shard"


def digest(data):
    return hashlib.sha256(data).hexdigest()


def path_of(url):
    return urllib.parse.urlparse(url).path


class Sample:
    def observe(self):
        return {}

    def resume(self):
        pass


class Accounts(Sample):
    """Tokens, an open invitation, a disabled account, and a second factor."""

    def __init__(self, drive):
        self.drive = drive
        self.invitation = drive.admin.ask("POST", "/api/admin/accounts", Name="eve")["Url"].split("#")[1]
        self.reader = drive.stranger.bearer(drive.ben.credential("token", Access="read")["Secret"])
        self.disabled = drive.stranger.bearer(drive.add_person("dan").credential("token")["Secret"])
        drive.admin.ask("PUT", "/api/admin/accounts/dan", IsDisabled=True)
        fay = drive.add_person("fay").browser
        self.secret = fay.ask("POST", "/api/drive/account/second-factor", Password=PASSWORD)["Secret"]
        self.recovery_codes = fay.ask("PUT", "/api/drive/account/second-factor", Code=self.code())["RecoveryCodes"]

    def code(self):
        """RFC 6238."""
        step = int(time.time() // TOTP_SECONDS).to_bytes(8, "big")
        mac = hmac.digest(base64.b32decode(self.secret), step, "sha1")
        return f"{(int.from_bytes(mac[mac[-1] % 16 :][:4], 'big') & 0x7FFFFFFF) % 10**6:06}"

    def observe(self):
        return {
            "accounts": self.drive.admin.ask("GET", "/api/admin/accounts"),
            "policy": self.drive.admin.ask("GET", "/api/admin/policy"),
            "credentials": self.drive.ada.browser.ask("GET", "/api/drive/account/credentials"),
            "a reader reads": self.reader.attempt("GET", FILES + "team/").status,
            "a reader writes": self.reader.attempt("PUT", FILES + "team/refused", "text").status,
            "a disabled account reads": self.disabled.attempt("GET", FILES + "dan/").status,
        }

    def resume(self):
        stranger = self.drive.stranger
        stranger.ask("POST", "/api/drive/password-link", Token=self.invitation, Password=PASSWORD)
        stranger.sign_in("eve")
        stranger.sign_in("ada")
        without_code = json.dumps({"Name": "fay", "Password": PASSWORD})
        refusal = stranger.attempt("POST", "/api/drive/session", without_code, {"Content-Type": "application/json"})
        expect("the password alone asks for the second factor", b"factor" in refusal.body, True)
        for code in (self.code(), self.recovery_codes[0]):
            stranger.sign_in("fay", Code=code)


class Files(Sample):
    """Files in each layout, with versions, the trash, a favourite and a WebDAV property."""

    SIZES = [0, 100, 4_096, 4_097, CHUNK_BYTES + 100, 3_000_000]
    SPACES = ["ada", "ben", "team", "readers", "public", "coded"]
    PROPERTY = '<propertyupdate xmlns="DAV:"><set><prop><a xmlns="urn:a">a property</a></prop></set></propertyupdate>'

    def __init__(self, drive):
        self.drive = drive
        ada = drive.ada.browser
        drive.ben.browser.ask("PUT", "/api/drive/account/spaces/ben", IsCompressed=True)
        drive.ben.browser.write("ben/compressed.txt", b"a giraffe " * 200_000)
        for space in ("ada", "team", "public"):
            for size in self.SIZES:
                for version in range(2):
                    drive.admin.write(f"{space}/sizes/{size} Grüße", noise(f"{space} {size} {version}", size))
        for space in ("ada", "team"):
            for trashed in ("trashed.txt", "trashed/a/b.txt"):
                ada.write(f"{space}/{trashed}", "in the trash")
            for trashed in ("trashed.txt", "trashed/"):
                ada.send("POST", f"{FILES}{space}/{trashed}?trash")
        drive.admin.write("readers/rules.txt", "only for reading")
        ada.write("ada/old name.txt", "renamed", {"Apidrive-Meta-Colour": "red", "Apidrive-Executable": "true",
                                                  "Apidrive-Modified-At": "2011-01-01T00:00:00Z"})
        ada.send("POST", file_url("ada/old name.txt") + "?move=note.txt")
        ada.send("PUT", f"/api/drive/favourites/{ada.ask('GET', FILES + 'ada/note.txt?info')['Id']}")
        drive.app(drive.ada).send("PROPPATCH", "/dav/ada/note.txt", self.PROPERTY)
        self.cursor = ada.ask("GET", "/api/drive/changes/ada")["Cursor"]
        ada.write("ada/after the cursor.txt", "a change")

    def observe(self):
        ada = self.drive.ada.browser
        properties = self.drive.app(self.drive.ada).send("PROPFIND", "/dav/ada/note.txt", None, {"Depth": "0"})
        return {
            "favourites": ada.ask("GET", "/api/drive/favourites"),
            "note": ada.ask("GET", FILES + "ada/note.txt?info"),
            "has the property": b"a property" in properties.body,
            "changes": ada.ask("GET", f"/api/drive/changes/ada?cursor={self.cursor}&limit=1")["Changes"],
        } | {space: self.describe(space) for space in self.SPACES}

    def describe(self, space):
        admin = self.drive.admin
        entries = {entry["Name"]: entry for entry in self.listed(space + "/", "recursive")}
        for name, entry in entries.items():
            if entry["Kind"] == "folder":
                del entry["Tag"], entry["ModifiedAt"]  # both follow the contents, which the upgrade may index again
            else:
                url = file_url(f"{space}/{name}")
                entry["versions"] = [version | {"read": digest(admin.read(f"{url}?version={version['Version']}"))}
                                     for version in self.listed(f"{space}/{name}", "versions")]
        return {"entries": entries, "trash": self.listed(space + "/", "trash")}

    def listed(self, path, query):
        return self.drive.admin.ask("GET", f"{file_url(path)}?{query}&limit=10000")["Entries"]

    def resume(self):
        ada = self.drive.ada.browser
        for item in self.listed("team/", "trash"):
            ada.send("POST", f"{FILES}team/?restore={item['Number']}")
        for trashed in ("trashed.txt", "trashed/a/b.txt"):
            expect("a file from the trash", ada.read(FILES + "team/" + trashed), b"in the trash")
        wait_for("the search", lambda: b"note.txt" not in ada.read("/api/drive/search?q=note") and "no result",
                 JOB_SECONDS)


class Shares(Sample):
    """Shares of folders and files with a person and a group, also with equal names, and links."""

    def __init__(self, drive):
        self.drive = drive
        ada, ben = drive.ada, drive.ben
        for path in ("Photos/2026/a.jpg", "Work/Photos/b.jpg", "Plan.odt", "For the team/c.txt", "Inbox/d.txt"):
            ben.browser.write("ben/" + path, noise(path, 10_000))
        ben.share("ben/Photos/", With="ada", Rights=["read", "add", "change", "delete"])
        for path in ("Photos/2026/", "Work/Photos/", "Plan.odt"):
            ben.share("ben/" + path, With="ada")
        ben.share("ben/For the team/", With="team")
        ada.browser.write("ada/Mine/e.txt", "shared by Ada")
        ada.share("ada/Mine/", With="ben")
        self.link = path_of(ada.share("team/sizes/100 Grüße")["Url"])
        self.locked_link = path_of(ben.share("ben/Plan.odt", Password=PASSWORD, MaxDownloads=100)["Url"])
        self.inbox = path_of(ben.share("ben/Inbox/", Rights=["add"])["Url"])

    def observe(self):
        stranger = self.drive.stranger
        return {
            "of Ada": self.drive.ada.browser.ask("GET", "/api/drive/shares"),
            "of Ben": self.drive.ben.browser.ask("GET", "/api/drive/shares"),
            "link": digest(stranger.read(self.link + "?download")),
            "without the password": stranger.attempt("GET", self.locked_link + "?download").status,
            "not shared": self.drive.ada.browser.attempt("GET", FILES + "ben/compressed.txt").status,
        }

    def resume(self):
        self.drive.stranger.ask("POST", self.locked_link + "?unlock", Password=PASSWORD)
        self.drive.stranger.send("PUT", self.inbox + "/new.txt", "from a guest")


class Buckets(Sample):
    """S3: versions, a delete marker, tags, locks, a policy, a lifecycle, and uploads in parts."""

    NAME = {"Bucket": "bucket"}
    POLICY = {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                             "Resource": "arn:aws:s3:::bucket/held"}]}
    SETTINGS = ["get_bucket_versioning", "get_object_lock_configuration", "get_bucket_policy", "get_bucket_cors",
                "get_bucket_tagging", "get_bucket_lifecycle_configuration", "list_multipart_uploads"]

    def __init__(self, drive):
        self.drive = drive
        key = drive.ada.credential("access-key")
        self.s3 = s3 = boto3.client("s3", "us-east-1", endpoint_url=drive.stranger.url + "/s3",
                                    aws_access_key_id=key["User"], aws_secret_access_key=key["Secret"],
                                    config=boto3.session.Config(signature_version="s3v4"))
        s3.create_bucket(**self.NAME, ObjectLockEnabledForBucket=True)
        s3.put_bucket_policy(**self.NAME, Policy=json.dumps(self.POLICY))
        s3.put_bucket_tagging(**self.NAME, Tagging={"TagSet": [{"Key": "team", "Value": "one"}]})
        s3.put_bucket_cors(**self.NAME, CORSConfiguration={
            "CORSRules": [{"AllowedMethods": ["GET"], "AllowedOrigins": ["*"]}]})
        s3.put_bucket_lifecycle_configuration(**self.NAME, LifecycleConfiguration={
            "Rules": [{"Status": "Enabled", "Filter": {"Prefix": "logs/"}, "Expiration": {"Days": 7}}]})
        s3.put_object(**self.NAME, Key="held", Body=b"held", ObjectLockLegalHoldStatus="ON", Tagging="colour=red")
        self.retained = s3.put_object(**self.NAME, Key="retained", Body=b"retained", ObjectLockMode="COMPLIANCE",
                                      ObjectLockRetainUntilDate=int(time.time()) + 86_400)["VersionId"]
        for version in range(3):
            s3.put_object(**self.NAME, Key="deleted", Body=noise(version, 9_000), Metadata={"version": str(version)})
        s3.delete_object(**self.NAME, Key="deleted")
        self.complete(self.begin("parts"))
        self.unfinished = self.begin("unfinished")
        self.presigned = s3.generate_presigned_url("get_object", self.NAME | {"Key": "retained"}, 86_400)

    def begin(self, key):
        upload = self.NAME | {"Key": key}
        upload["UploadId"] = self.s3.create_multipart_upload(**upload)["UploadId"]
        self.s3.upload_part(**upload, PartNumber=1, Body=noise(key, MIN_PART_BYTES))
        return upload

    def complete(self, upload):
        self.s3.upload_part(**upload, PartNumber=2, Body=b"the end")
        listed = self.s3.list_parts(**upload)["Parts"]
        parts = [{name: part[name] for name in ("PartNumber", "ETag")} for part in listed]
        self.s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})

    def observe(self):
        versions = self.s3.list_object_versions(**self.NAME)
        for version in versions["Versions"]:
            name = self.NAME | {"Key": version["Key"], "VersionId": version["VersionId"]}
            version["object"] = self.s3.get_object(**name)
            version["object"]["Body"] = digest(version["object"]["Body"].read())
            version["tags"] = self.s3.get_object_tagging(**name)
        stranger = self.drive.stranger
        return {setting: getattr(self.s3, setting)(**self.NAME) for setting in self.SETTINGS} | {
            "versions": versions,
            "public": stranger.read("/s3/bucket/held"),
            "private": stranger.attempt("GET", "/s3/bucket/parts").status,
            "presigned": stranger.read(self.presigned.removeprefix(stranger.url)),
        }

    def resume(self):
        self.complete(self.unfinished)
        found = self.s3.get_object(**self.NAME, Key="unfinished")["Body"].read()
        expect("the upload in parts", found, noise("unfinished", MIN_PART_BYTES) + b"the end")
        try:
            self.s3.delete_object(**self.NAME, Key="retained", VersionId=self.retained)
        except self.s3.exceptions.ClientError:
            return
        raise Failed("a locked version was deleted")


class Encryption(Sample):
    """A space that the command line has encrypted. The computer keeps its login and its keys."""

    def __init__(self, drive):
        self.drive = drive
        drive.add_group("hidden", ada="manager")
        self.home = drive.folder / "computer"
        self.home.mkdir()
        for name, text in {"login": PASSWORD, "phrase": "what the server never sees", "plans": "secret plans"}.items():
            (self.home / name).write_text(text)
        passwords = ["--password-file", self.home / "phrase", "--login-password-file", self.home / "login"]
        self.run("login", drive.stranger.url, "--user", "ada", "--password-file", self.home / "login")
        self.run("encryption", "setup", *passwords)
        self.run("encryption", "start", "drive:@hidden/", *passwords)
        self.run("cp", self.home / "plans", "drive:@hidden/plans.txt")

    def run(self, *arguments):
        folders = {"XDG_CONFIG_HOME": str(self.home), "XDG_STATE_HOME": str(self.home)}
        return self.drive.command(*arguments, environment=os.environ | folders)

    def observe(self):
        return {"plans": self.run("cat", "drive:@hidden/plans.txt")}


class Webhook(Sample):
    """Its receiver refuses all events until the upgrade is over, so one event waits."""

    def __init__(self, drive):
        self.drive, self.is_open, self.keys = drive, False, set()
        receive = self.receive

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.send_response_only(receive(self.headers, self.rfile.read(int(self.headers["Content-Length"]))))
                self.end_headers()

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        ada = drive.ada.browser
        ada.send("PUT", FILES + "ada/watched/")
        url = f"http://127.0.0.1:{server.server_port}"
        secret = ada.ask("POST", "/api/drive/webhooks/ada", Path="watched/", Url=url)["Secret"]
        self.secret = base64.b64decode(secret.removeprefix("whsec_"))
        ada.write("ada/watched/before", "an event")

    def receive(self, headers, body):
        """Returns the status of the answer."""
        signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
        signature = "v1," + base64.b64encode(hmac.digest(self.secret, signed, "sha256")).decode()
        if not self.is_open or signature not in headers["webhook-signature"].split():
            return 503
        self.keys |= {record["s3"]["object"]["key"] for record in json.loads(body)["Records"]}
        return 204

    def resume(self):
        self.is_open = True
        self.drive.ada.browser.write("ada/watched/after", "an event")
        self.drive.cluster.primary.sql(["UPDATE directory.webhook SET retry_at = now()"])  # its pauses have grown
        wait_for("these events", lambda: {"before", "after"} - self.keys, JOB_SECONDS)


class Pieces(Sample):
    """A file that is coded into 2 + 1 pieces on the servers."""

    def __init__(self, drive):
        self.drive = drive
        drive.add_group("coded", ada="manager")
        drive.ada.browser.write("coded/in pieces", noise("pieces", 5_000_001))
        drive.admin.ask("PUT", "/api/drive/storage/spaces/coded/policy", Location="servers", DataPieces=2,
                        ParityPieces=1, MinBytes=0, MinAge="PT0S")
        wait_for("the pieces", self.unmoved, JOB_SECONDS, poll_seconds=2)

    def unmoved(self):
        """Skips the two days for which a file keeps its chunks."""
        self.drive.cluster.primary.sql(["UPDATE directory.piece_set SET release_at = now() WHERE release_at > now()"])
        for machine in self.drive.cluster.machines:
            for job in ("piece-move", "releases"):
                self.drive.cluster.call(machine, "POST", f"/api/admin/jobs/{job}/run", {})
        moved = "SELECT count(*) FROM directory.piece_set WHERE state = 'active' AND release_at IS NULL"
        return self.drive.cluster.primary.sql([moved]) == "0" and "the file still has its chunks"

    def observe(self):
        return {"policy": self.drive.admin.ask("GET", "/api/drive/storage/spaces/coded")["Policy"]}


class Objects(Sample):
    """Bytes without a path: a chunk of the original API Drive, a blocked one, an object and a resumable upload."""

    TUS = {"Tus-Resumable": "1.0.0", "Content-Type": "application/offset+octet-stream"}
    UPLOAD = noise("upload", 3 * CHUNK_BYTES)
    UPLOADED = CHUNK_BYTES + 100

    def __init__(self, drive):
        self.drive = drive
        ada = drive.ada.browser
        self.chunk = drive.stranger.ask("POST", "/api/drive/store", Data=base64.b64encode(b"a chunk").decode())["Id"]
        self.blocked = json.loads(ada.send("PUT", "/api/drive/chunk", "a blocked chunk").body)["Id"]
        drive.admin.send("PUT", "/api/admin/blocks/" + self.blocked)
        self.object = json.loads(ada.send("PUT", "/api/drive/object", noise("object", 200_000)).body)["Root"]
        length = {"Upload-Length": str(len(self.UPLOAD))}
        begun = ada.send("POST", "/api/drive/upload", self.UPLOAD[: self.UPLOADED], self.TUS | length)
        self.upload = path_of(begun.headers["Location"])

    def observe(self):
        stranger = self.drive.stranger
        return {
            "chunk": stranger.ask("POST", "/api/drive/retrieve", Id=self.chunk)["Data"],
            "blocked": stranger.attempt("GET", "/api/drive/chunk/" + self.blocked).status,
            "object": digest(stranger.read("/api/drive/object/" + self.object)),
        }

    def resume(self):
        ada = self.drive.ada.browser
        ada.send("PATCH", self.upload, self.UPLOAD[self.UPLOADED :], self.TUS | {"Upload-Offset": str(self.UPLOADED)})
        expect("the resumed upload", ada.read("/api/drive/object/" + digest(self.UPLOAD)), self.UPLOAD)


class OlderProtocols(Sample):
    """SOS, dtfc, Hifadhi and Cloudstrype."""

    TOMBSTONE = "ab" * 64
    HIFADHI_FORM = (
        '--b\r\nContent-Disposition: form-data; name="file"; filename="note.txt"\r\n\r\nof Hifadhi\r\n'
        '--b\r\nContent-Disposition: form-data; name="filename"\r\n\r\nnote.txt\r\n--b--\r\n'
    )

    def __init__(self, drive):
        self.drive = drive
        stranger, ada = drive.stranger, drive.ada.browser
        stranger.send("POST", "/sos/blob/note", "of SOS", {"X-Author": "ada"})
        stranger.send("PUT", "/dtfc/note.txt", "of dtfc")
        drive.admin.ask("PUT", "/api/admin/dtfc/tombstones/" + self.TOMBSTONE, Status=403)
        drive.admin.ask("PUT", "/api/admin/dtfc/methods/delete", Off=True)
        stranger.send("POST", "/api/v1/store", self.HIFADHI_FORM,
                      {"SHARD-KEY": SHARD_KEY, "Content-Type": "multipart/form-data; boundary=b"})
        ada.ask("POST", "/api/v1/me/files/by-path:/note.txt:/tags/", name="work")
        ada.send("POST", "/oauth2/applications/register/", "name=Photos&redirect_uris=https://app.example/back",
                 {"Accept": "application/json", "Content-Type": "application/x-www-form-urlencoded"})

    def observe(self):
        stranger, ada = self.drive.stranger, self.drive.ada.browser
        blob = stranger.send("GET", "/sos/blob/note")
        dtfc = "/dtfc/" + stranger.ask("GET", "/dtfc/note.txt/sha512")["sha512"]
        return {
            "SOS": [blob.body, blob.headers["X-Author"]],
            "dtfc": [stranger.read(dtfc), stranger.attempt("GET", "/dtfc/" + self.TOMBSTONE).status,
                     stranger.attempt("DELETE", dtfc).status],
            "Hifadhi": stranger.read("/api/v1/download/a@note.txt"),
            "Cloudstrype": [ada.ask("GET", "/api/v1/me/files/by-tag:work:"), ada.ask("GET", "/oauth2/applications/")],
        }


ALL = [Accounts, Files, Shares, Buckets, Encryption, Webhook, Pieces, Objects, OlderProtocols]
