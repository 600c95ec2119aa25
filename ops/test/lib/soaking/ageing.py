"""Makes retention times of days end within minutes.

When a row has waited for KEPT_SECONDS, an UPDATE moves its times back by the retention in reference/tables.md. Jobs
with long intervals are then started through the admin API. Only the product deletes rows, and no clock is changed.
"""

import typing

from soaking import databases
from soaking.backups import LOG_TYPE

KEPT_SECONDS = 240
RARE_JOBS = ["log-cleanup", "ended-shares", "sessions"]
# An entry repeats the time of its current version. Lifecycle rules are applied once a day, so that day begins again.
RESCAN_BUCKETS = f"""
    UPDATE directory.entry SET stored_at = aged.stored_at FROM directory.version AS aged
     WHERE aged.entry = entry.entry AND aged.media_type = '{LOG_TYPE}' AND aged.stored_at < entry.stored_at;
    UPDATE directory.lifecycle SET day = date_trunc('day', now()), waits_until = now() WHERE day > now()"""


class Retention(typing.NamedTuple):
    """The retention begins at the first of the columns. `now` and `second` are SQL for the columns' clock."""

    table: str
    days: int
    columns: list
    condition: str = "true"
    now: str = "now()"
    second: str = "interval '1 s'"

    def older_than(self, seconds):
        return f"{self.columns[0]} < {self.now} - {seconds} * {self.second}"

    def seconds(self):
        return self.days * 24 * 60 * 60

    def update(self):
        changes = ", ".join(f"{column} = {column} - {self.seconds()} * {self.second}" for column in self.columns)
        return f"""
            UPDATE {self.table} SET {changes} WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM {self.table}
                 WHERE {self.condition} AND {self.older_than(KEPT_SECONDS)} AND NOT {self.older_than(self.seconds())}
                   FOR UPDATE SKIP LOCKED))"""

    def count_overdue(self):
        """Returns a query for the rows that still exist KEPT_SECONDS after their retention has ended."""
        is_overdue = self.older_than(self.seconds() + 2 * KEPT_SECONDS)
        return f"SELECT count(*) FROM {self.table} WHERE {self.condition} AND {is_overdue}"


IS_NOT_LAST_CHANGE = "position < (SELECT max(position) FROM directory.change AS own WHERE own.space = change.space)"
# A read waits until the earlier ones of its file are gone, because an index admits only one in each hour.
IS_NEXT_READ = """NOT EXISTS (
    SELECT FROM directory.file_read AS aged
     WHERE aged.entry = file_read.entry AND aged.number < file_read.number
       AND aged.read_at < now() - interval '89 days')"""
IS_CURRENT_LOG = f"media_type = '{LOG_TYPE}' AND entry NOT IN (SELECT entry FROM directory.trash)"
RUNNING_TIME = "(SELECT seconds FROM directory.running_time)"
RETENTIONS = {
    "node": {"released pins": Retention("apidrive.released_pin", 60, ["released_at"])},
    "directory": {
        "versions": Retention("directory.version", 30, ["retired_at"]),
        "lifecycle": Retention("directory.version", 2, ["stored_at"], IS_CURRENT_LOG),
        "trash": Retention("directory.trash", 30, ["deleted_at", "ends_at"]),
        "places": Retention("directory.place", 30, ["until", "since"]),
        "changes": Retention("directory.change", 365, ["at"], IS_NOT_LAST_CHANGE),
        "reads": Retention("directory.file_read", 90, ["read_at"], IS_NEXT_READ),
        "audit": Retention("directory.audit", 366, ["at"], "actor <> 'first start'"),
        "shares": Retention("directory.right", 30, ["ends_at"]),
        "sessions": Retention("directory.session", 1, ["used_at", "ends_at"], "kind = 'browser'"),
        "multipart uploads": Retention("directory.multipart_upload", 1, ["created_at", "ends_at"]),
        "resumable uploads": Retention("directory.upload", 1, ["created_at", "expires_at"]),
        "uploaded objects": Retention("directory.object_pin", 1, ["stored_at", "ends_at"]),
        "released pins": Retention("directory.released_pin", 60, ["since"], now=RUNNING_TIME, second="1"),
    },
}


class Ageing:
    def __init__(self, cluster):
        self.cluster = cluster

    def step(self):
        """Returns how many rows have reached the end of each retention."""
        self.cluster.await_healed()
        aged = {}
        for machine in self.cluster.machines:
            with databases.connect(machine, "node") as run:
                aged |= {f"{machine.name} {name}": run(kept.update()) for name, kept in RETENTIONS["node"].items()}
        with databases.connect(self.cluster.primary, "directory") as run:
            run("SET session_replication_role = replica")  # a trigger refuses to change the audit log
            aged |= {name: run(kept.update()) for name, kept in RETENTIONS["directory"].items()}
            run(RESCAN_BUCKETS)
        for machine in self.cluster.machines:
            for job in RARE_JOBS:
                self.cluster.call(machine, "POST", f"/api/admin/jobs/{job}/run")
        return aged
