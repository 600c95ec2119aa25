"""Debian's OpenLDAP server on a free port, which a drive follows until the end of a with statement."""

import base64
import secrets
import socket
import subprocess
import time

from syncing.client import Failed
from syncing.drive import ANSWER_SECONDS

BASE = "dc=example,dc=org"
ROOT = "cn=root," + BASE
CONFIGURATION = """
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
database mdb
directory .
dbnosync
suffix {base}
rootdn {root}
rootpw {password}
"""


def wait_until(is_true, what):
    deadline = time.monotonic() + ANSWER_SECONDS
    while not is_true():
        if time.monotonic() > deadline:
            raise Failed("timed out waiting until " + what)
        time.sleep(0.1)


class Ldap:
    """People and groups are named by their cn."""

    def __init__(self, folder, admin):
        self.folder, self.admin = folder, admin
        self.password = secrets.token_hex(16)  # of all entries
        self.is_followed = False

    def __enter__(self):
        if self.admin.ask("GET", "admin/ldap")["Settings"]:
            raise Failed("the drive has an LDAP server already")
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.url = f"ldap://127.0.0.1:{free.getsockname()[1]}"
        self.folder.mkdir()
        (self.folder / "slapd.conf").write_text(CONFIGURATION.format(base=BASE, root=ROOT, password=self.password))
        command = ["/usr/sbin/slapd", "-d", "0", "-f", "slapd.conf", "-h", self.url]
        self.process = subprocess.Popen(command, cwd=self.folder)
        probe = ["ldapwhoami", "-x", "-H", self.url]
        wait_until(lambda: subprocess.run(probe, capture_output=True).returncode == 0, "slapd answers")
        self.change(BASE, "add", ("objectClass", "domain"))
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()
        if self.is_followed:
            self.admin.send("DELETE", "admin/providers/ldap")

    def connect_drive(self):
        settings = {"Dialect": "openldap", "Url": self.url, "Base": BASE}
        self.admin.ask("PUT", "admin/ldap", settings | {"BindDn": ROOT, "BindPassword": self.password})
        self.is_followed = True

    def follow(self, is_done, what):
        """Starts the drive's job until a change has arrived."""

        def has_arrived():
            self.admin.send("POST", "admin/jobs/ldap/run")
            return is_done()

        wait_until(has_arrived, what)

    def add_person(self, name):
        attributes = [("objectClass", "inetOrgPerson"), ("uid", name), ("sn", name), ("userPassword", self.password)]
        self.change(dn(name), "add", *attributes)

    def add_group(self, name, *members):
        self.change(dn(name), "add", ("objectClass", "groupOfNames"), *(("member", dn(one)) for one in members))

    def change_member(self, group, operation, member):
        """The operation is add or delete."""
        self.change(dn(group), "modify", (operation, "member"), ("member", dn(member)))

    def rename(self, name, to):
        self.change(dn(name), "modrdn", ("newrdn", "cn=" + to), ("deleteoldrdn", "1"))

    def change(self, entry, kind, *attributes):
        lines = [("dn", entry), ("changetype", kind), *attributes]
        ldif = "".join(f"{key}: {text}\n" if text.isascii() else f"{key}:: {encode(text)}\n" for key, text in lines)
        command = ["ldapmodify", "-x", "-H", self.url, "-D", ROOT, "-w", self.password]
        subprocess.run(command, input=ldif.encode(), stdout=subprocess.DEVNULL, check=True)


def dn(name):
    return f"cn={name},{BASE}"


def encode(text):
    return base64.b64encode(text.encode()).decode()
