"""Programs that store backups and logs through S3."""

import os
import random
import secrets
import shutil
import subprocess

import boto3

from faults.waiting import Failed
from soaking.account import Account, require_equal
from syncing.client import digest

FILES, CHANGED_FILES, FILE_BYTES = 50, 10, 200_000
SNAPSHOTS = 3
RESTIC_SECONDS = 600
PART_BYTES = (5 << 20, 100_000)  # only the last part may have less than 5 MiB
LOGS, LOG_BYTES = 10, 20_000  # in each step
LOG_TYPE = "application/x-soak-log"


def open_s3_ports(cluster):
    """restic needs an endpoint without a path. Call this before the nodes start."""
    for number, machine in enumerate(cluster.machines):
        _, port, _ = cluster.wires.plug(number)
        machine.options["--port-protocols"] = f"{port}=s3"


def s3_url(machine):
    return f"http://{machine.host}:{machine.options['--port-protocols'].removesuffix('=s3')}"


def digests(folder):
    return {file.name: digest(file.read_bytes()) for file in folder.iterdir()}


class Restic:
    """Backs up a changing folder, and prunes all but the last snapshots."""

    def __init__(self, cluster):
        key = Account(cluster).credential(Kind="access-key")
        self.machines = cluster.machines
        self.source, self.restored = cluster.folder / "source", cluster.folder / "restored"
        self.environment = {"PATH": os.environ["PATH"], "RESTIC_PASSWORD": secrets.token_hex(16)}
        self.environment |= {"AWS_ACCESS_KEY_ID": key["User"], "AWS_SECRET_ACCESS_KEY": key["Secret"]}
        self.source.mkdir()
        self.change(FILES)
        self.run("init")

    def run(self, *arguments):
        command = ["restic", "--no-cache", "--repo", f"s3:{s3_url(random.choice(self.machines))}/restic", *arguments]
        result = subprocess.run(
            command, cwd=self.source, env=self.environment, capture_output=True, text=True, timeout=RESTIC_SECONDS
        )
        if result.returncode:
            raise Failed(f"restic {arguments[0]}: {result.stderr}")

    def change(self, count):
        for number in random.sample(range(FILES), count):
            (self.source / str(number)).write_bytes(os.urandom(FILE_BYTES))

    def step(self):
        self.change(CHANGED_FILES)
        try:
            self.run("backup", ".")
            self.run("forget", "--keep-last", str(SNAPSHOTS), "--prune", "--max-unused", "25%")
        except Failed:
            self.run("unlock")
            raise

    def verify(self):
        self.run("check", "--read-data")
        self.run("backup", ".")  # the last step may have failed
        self.run("restore", "latest", "--target", self.restored)
        require_equal("restic's restore", digests(self.restored), digests(self.source))
        shutil.rmtree(self.restored)


class Bucket:
    """Replaces an object in parts, abandons an upload, and adds logs that only a lifecycle rule deletes."""

    def __init__(self, cluster):
        key = Account(cluster).credential(Kind="access-key")
        session = boto3.Session(key["User"], key["Secret"], region_name="us-east-1")
        self.clients = [session.client("s3", endpoint_url=s3_url(machine)) for machine in cluster.machines]
        self.expected = {}
        self.call("create_bucket")
        rule = {"Status": "Enabled", "Filter": {"Prefix": "logs/"}, "Expiration": {"Days": 1}}
        self.call("put_bucket_lifecycle_configuration", LifecycleConfiguration={"Rules": [rule]})

    def call(self, operation, **parameters):
        return getattr(random.choice(self.clients), operation)(Bucket="server", **parameters)

    def upload_parts(self, key, parts):
        """Returns the parameters that complete the upload."""
        upload = {"Key": key, "UploadId": self.call("create_multipart_upload", Key=key)["UploadId"]}
        stored = [
            {"PartNumber": number, "ETag": self.call("upload_part", **upload, PartNumber=number, Body=part)["ETag"]}
            for number, part in enumerate(parts, 1)
        ]
        return upload | {"MultipartUpload": {"Parts": stored}}

    def step(self):
        folder = "logs/" + secrets.token_hex(8)
        for number in range(LOGS):
            self.call("put_object", Key=f"{folder}/{number}", Body=os.urandom(LOG_BYTES), ContentType=LOG_TYPE)
        self.upload_parts("abandoned", [os.urandom(FILE_BYTES)])
        parts = [os.urandom(size) for size in PART_BYTES]
        completion = self.upload_parts("dump", parts)
        self.expected = {}
        self.call("complete_multipart_upload", **completion)
        self.expected = {"dump": digest(b"".join(parts))}

    def verify(self):
        found = digest(self.call("get_object", Key="dump")["Body"].read())
        require_equal("the bucket", {"dump": found}, self.expected)
