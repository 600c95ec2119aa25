"""Copies a folder with rclone, through S3 and WebDAV at once, with rclone's own number of retries."""

import os
import secrets
import shutil
import subprocess

from changes import BUCKET
from faults.waiting import Failed, wait_for

FILES = 40
SIZES = [100, 20_000, 200_000]
REQUESTS_PER_SECOND = "15"  # so that a copy lasts for some seconds
COPY_SECONDS = 240


class Copies:
    def __init__(self, cluster, account, machine, name):
        self.source = cluster.folder / name
        self.log = cluster.logs / f"{name}.log"
        self.source.mkdir()
        for number in range(FILES):
            (self.source / f"file-{number}").write_bytes(secrets.token_bytes(SIZES[number % len(SIZES)]))
        password = subprocess.run(
            ["rclone", "obscure", "-"],
            input=account["app-password"]["Secret"],
            capture_output=True,
            text=True,
            check=True,
        ).stdout.strip()
        settings = {
            "S3_TYPE": "s3",
            "S3_PROVIDER": "Other",
            "S3_ENDPOINT": machine.url + "/s3",
            "S3_ACCESS_KEY_ID": account["access-key"]["User"],
            "S3_SECRET_ACCESS_KEY": account["access-key"]["Secret"],
            "DAV_TYPE": "webdav",
            "DAV_URL": machine.url + "/dav/",
            "DAV_USER": account["Name"],
            "DAV_PASS": password,
        }
        self.environment = {"PATH": os.environ["PATH"], "RCLONE_CONFIG": os.devnull}
        self.environment |= {"RCLONE_CONFIG_" + key: value for key, value in settings.items()}
        self.targets = [f"s3:{BUCKET}/{name}-s3", f"dav:{account['Name']}/{BUCKET}/{name}-dav"]
        self.copies = [self.start("copy", target, "--tpslimit", REQUESTS_PER_SECOND) for target in self.targets]

    def start(self, command, target, *options):
        with open(self.log, "a") as log:
            return subprocess.Popen(
                ["rclone", command, "-v", self.source, target, *options], env=self.environment, stdout=log, stderr=log
            )

    def await_first_files(self):
        wait_for(
            "rclone's first files",
            lambda: self.log.read_text().count(": Copied") < FILES // 4 and self.log,
            COPY_SECONDS,
            0.05,
        )
        if any(copy.poll() is not None for copy in self.copies):
            raise Failed(f"rclone ended before the fault: see {self.log}")

    def finish(self):
        """Waits for the copies, compares all bytes, and returns what is wrong."""
        faults = self.failures("copy", self.copies)
        faults += self.failures("check", [self.start("check", target, "--download") for target in self.targets])
        shutil.rmtree(self.source)
        return faults

    def failures(self, command, processes):
        try:
            wait_for(
                f"rclone {command}",
                lambda: any(process.poll() is None for process in processes) and self.log,
                COPY_SECONDS,
            )
        finally:
            for process in processes:
                process.kill()
        return [
            f"rclone {command} of {target} failed: see {self.log}"
            for target, process in zip(self.targets, processes)
            if process.wait()
        ]
