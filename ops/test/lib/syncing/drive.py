"""A new account, whose files are changed through the API of the browser and through S3, with the client's paths."""

import itertools
import json
import os
import secrets
import ssl
import urllib.error
import urllib.parse
import urllib.request

from syncing.client import Failed, digest

BUCKET = "docs"
GROUP = "Team Köln"
ANSWER_SECONDS = 120


class Refused(Failed):
    def __init__(self, message, status):
        super().__init__(message)
        self.status = status


class Api:
    """The API of the browser. A path begins with the name of its space."""

    def __init__(self, url, token=None):
        self.url, self.token = url, token
        self.tls = ssl.create_default_context(cafile=os.environ.get("CURL_CA_BUNDLE"))
        self.digests = {}  # of the downloaded bytes, by ETag

    def connect(self, account):
        """Signs in with the Name and Password of the account, and gets an app password."""
        self.name, self.account = account["Name"], account
        self.sign_in()
        self.app_password = self.credential(Kind="app-password")["Secret"]

    def sign_in(self):
        """The session lasts 15 minutes."""
        self.token = None
        self.token = self.ask("POST", "drive/jwt", self.account)["AccessToken"]

    def credential(self, **fields):
        return self.ask("POST", "drive/account/credentials", {"Name": secrets.token_hex(4), **fields})

    def send(self, method, path, body=None, media_type="application/octet-stream"):
        headers = {"Content-Type": media_type} | ({"Authorization": "Bearer " + self.token} if self.token else {})
        request = urllib.request.Request(f"{self.url}/api/{path}", body, headers, method=method)
        try:
            with urllib.request.urlopen(request, timeout=ANSWER_SECONDS, context=self.tls) as answer:
                return answer.read()
        except urllib.error.HTTPError as error:
            raise Refused(f"{method} {path}: {error.code} {error.read().decode()}", error.code) from None

    def ask(self, method, path, document=None):
        body = None if document is None else json.dumps(document).encode()
        answer = self.send(method, path, body, "application/json")
        return answer and json.loads(answer)

    def locate(self, path):
        """Returns the space and the path in it."""
        return path.split("/", 1)

    def route(self, path):
        return "drive/files/" + urllib.parse.quote("/".join(self.locate(path)))

    def entries(self, path, query):
        page = self.ask("GET", f"{self.route(path)}?{query}&limit=10000")
        if page["Next"]:
            raise Failed(f"{path}?{query} has several pages")
        return page["Entries"]

    def digest(self, path, version):
        if version["ETag"] not in self.digests:
            data = self.send("GET", f"{self.route(path)}?version={version['Version']}")
            self.digests[version["ETag"]] = digest(data)
        return self.digests[version["ETag"]]

    def write(self, path, data):
        self.send("PUT", self.route(path), data)

    def create_folder(self, path):
        self.send("PUT", self.route(path))

    def move(self, path, to):
        space, target = self.locate(to)
        self.send("POST", f"{self.route(path)}?space={space}&move={urllib.parse.quote(target)}")

    def delete(self, path):
        self.send("POST", self.route(path) + "?trash")


class Drive(Api):
    """A new account, with the paths of its clients. With an administrator's token, it also gets a group."""

    def __init__(self, url, admin_token):
        super().__init__(url)
        suffix = secrets.token_hex(4)
        name, group = "ada-" + suffix, "team-" + suffix
        account = {"Name": name, "Password": secrets.token_hex(16)}
        self.spaces = {"": name}
        if admin_token:
            admin = Api(url, admin_token)
            invitation = admin.ask("POST", "admin/accounts", {"Name": name})["Url"]
            admin.ask("POST", "admin/accounts", {"Name": group, "DisplayName": GROUP, "IsGroup": True})
            admin.send("PUT", f"admin/accounts/{group}/members/{name}")
            acceptance = {"Token": invitation.split("#")[1], "Password": account["Password"]}
            self.ask("POST", "drive/password-link", acceptance)
            self.spaces[GROUP + "/"] = group
        else:
            self.ask("POST", "drive/registration", account)
        self.connect(account)
        self.buckets = [f"{top}{BUCKET}/" for top in self.spaces]
        for bucket in self.buckets:
            self.create_folder(bucket)  # S3 would keep no history in a bucket that it has created

    def locate(self, path):
        top = max((top for top in self.spaces if path.startswith(top)), key=len)
        return self.spaces[top], path[len(top) :]

    def tree(self):
        """Maps each path to the digest of its file, or to None for a folder."""
        tree = {top: None for top in self.spaces if top}
        for top in self.spaces:
            for entry in self.entries(top, "recursive"):
                path = top + entry["Name"]
                tree |= {path + "/": None} if entry["Kind"] == "folder" else {path: self.digest(path, entry)}
        return tree

    def restore_all(self):
        """Restores all that is in the trash, to new paths. Returns the digests of all versions, as downloaded."""
        names = itertools.count()
        for top in self.spaces:
            for item in self.entries(top, "trash"):
                to = f"restored-{next(names)}" + "/" * item["Path"].endswith("/")
                self.send("POST", f"{self.route(top)}?restore={item['Number']}&to={to}")
        files = [path for path, content in self.tree().items() if content]
        self.digests.clear()
        return {self.digest(path, version) for path in files for version in self.entries(path, "versions")}


class S3:
    """Changes the files of a drive with boto3."""

    name = "s3"

    def __init__(self, drive):
        import boto3  # takes a second, which the short check saves

        self.drive = drive
        self.tree = drive.tree
        self.clients = {}
        for space in drive.spaces.values():
            key = drive.credential(Kind="access-key", Space=space)
            self.clients[space] = boto3.client(
                "s3",
                "us-east-1",
                endpoint_url=drive.url + "/s3",
                aws_access_key_id=key["User"],
                aws_secret_access_key=key["Secret"],
            )

    def call(self, operation, path, **parameters):
        space, path = self.drive.locate(path)
        getattr(self.clients[space], operation)(Bucket=BUCKET, Key=path.split("/", 1)[1], **parameters)

    def write(self, path, data):
        self.call("put_object", path, Body=data)

    def create_folder(self, path):
        self.call("put_object", path)

    def delete(self, path):
        for below in sorted(self.tree(), reverse=True):
            if below == path or path.endswith("/") and below.startswith(path):
                self.call("delete_object", below)
