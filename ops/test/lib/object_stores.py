"""Real S3 servers on loopback, with one bucket each, which can be killed and started again."""

import json
import os
import secrets
import subprocess

import boto3
import botocore.config
import botocore.exceptions

from faults.waiting import Failed, wait_for

BUCKET = "large-files"
REGION = "us-east-1"
START_SECONDS = 180


class Store:
    """A subclass has the name of its `program`, and gives the `command` that starts the server."""

    def __init__(self, folder, wires, log):
        folder.mkdir()
        self.folder, self.wires, self.log = folder, wires, log
        self.port = self.free_port()
        self.process = None
        key, secret = "GK" + secrets.token_hex(12), secrets.token_hex(32)  # as Garage wants them
        url = f"http://127.0.0.1:{self.port}"
        self.settings = {"Url": url, "Bucket": BUCKET, "Region": REGION, "AccessKey": key, "SecretKey": secret}
        self.client = boto3.client(
            "s3",
            REGION,
            endpoint_url=url,
            aws_access_key_id=key,
            aws_secret_access_key=secret,
            config=botocore.config.Config(retries={"max_attempts": 0}, read_timeout=20),
        )

    def free_port(self):
        return self.wires.plug(0)[1]

    def create(self):
        self.start()
        self.add_key()
        self.await_success("the bucket", lambda: self.client.create_bucket(Bucket=BUCKET))
        self.await_writable()

    def add_key(self):
        """Makes the running server accept the access key, unless its configuration does."""

    def start(self):
        with open(self.log, "a") as log:
            environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "RUST_LOG": "garage=warn"}
            self.process = subprocess.Popen(self.command, env=environment, cwd=self.folder, stdout=log, stderr=log)

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def await_writable(self):
        self.await_success("a write to the store", lambda: self.client.put_object(Bucket=BUCKET, Key="x", Body=b"x"))
        self.client.delete_object(Bucket=BUCKET, Key="x")

    def await_success(self, what, attempt):
        def obstacle():
            try:
                attempt()
                return None
            except (botocore.exceptions.BotoCoreError, botocore.exceptions.ClientError, Failed) as error:
                return str(error)

        wait_for(what, obstacle, START_SECONDS)

    def keys(self):
        """Returns the last segment of the name of each object."""
        pages = self.client.get_paginator("list_objects_v2").paginate(Bucket=BUCKET)
        return {entry["Key"].split("/")[-1] for page in pages for entry in page.get("Contents", [])}

    def unfinished_uploads(self):
        return [upload["Key"] for upload in self.client.list_multipart_uploads(Bucket=BUCKET).get("Uploads", [])]


class Garage(Store):
    program = "garage"

    def __init__(self, folder, wires, log):
        super().__init__(folder, wires, log)
        configuration = folder / "garage.toml"
        configuration.write_text(f"""
            metadata_dir = "{folder}/meta"
            data_dir = "{folder}/data"
            replication_factor = 1
            rpc_bind_addr = "127.0.0.1:{self.free_port()}"
            rpc_secret = "{secrets.token_hex(32)}"
            [s3_api]
            s3_region = "{REGION}"
            api_bind_addr = "127.0.0.1:{self.port}"
            """)
        self.tool = [self.program, "-c", configuration]
        self.command = [*self.tool, "server"]

    def add_key(self):
        key = self.settings["AccessKey"]
        self.await_success("the start of Garage", lambda: self.run("status"))
        self.run("layout", "assign", "-z", "zone", "-c", "100G", self.run("node", "id", "-q").split("@")[0])
        self.run("layout", "apply", "--version", "1")
        self.await_success("a key", lambda: self.run("key", "import", "--yes", key, self.settings["SecretKey"]))
        self.run("key", "allow", "--create-bucket", key)

    def run(self, *words):
        result = subprocess.run([*self.tool, *words], capture_output=True, text=True, timeout=START_SECONDS)
        if result.returncode:
            raise Failed(f"garage {words[0]}: {result.stderr}")
        return result.stdout.strip()


class SeaweedFs(Store):
    program = "weed"

    def __init__(self, folder, wires, log):
        super().__init__(folder, wires, log)
        key = {"accessKey": self.settings["AccessKey"], "secretKey": self.settings["SecretKey"]}
        identity = {"name": "drive", "actions": ["Admin", "Read", "Write", "List"], "credentials": [key]}
        (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
        self.command = [self.program, "-logtostderr", "server", f"-dir={folder}", "-master.telemetry=false"]
        self.command += ["-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-volume.max=100"]
        self.command += ["-filer", f"-filer.localSocket={folder}/filer.socket"]
        self.command += ["-s3", f"-s3.config={folder}/s3.json", f"-s3.localSocket={folder}/s3.socket"]
        self.command += [f"-s3.port={self.port}", f"-s3.port.grpc={self.free_port()}", "-s3.port.iceberg=0"]
        for part in ("master", "volume", "filer"):
            self.command += [f"-{part}.port={self.free_port()}", f"-{part}.port.grpc={self.free_port()}"]


STORES = {"garage": Garage, "seaweedfs": SeaweedFs}
