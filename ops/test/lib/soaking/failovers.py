"""What happens to the machines. No JVM ends during the measurements, so that its leaks add up."""

import itertools

from faults.cluster import HEAL_SECONDS
from faults.waiting import wait_for


class Failovers:
    """Asks for a planned switch and kills the primary's PostgreSQL, in turn."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.kinds = itertools.cycle(["planned", "killed"])

    def step(self):
        cluster, kind = self.cluster, next(self.kinds)
        cluster.await_healed()
        epoch = cluster.epoch
        cluster.note(f"failover from {cluster.primary.name}: {kind}")
        if kind == "planned":
            cluster.call(cluster.primary, "POST", "/api/admin/directory/switch", {}, seconds=HEAL_SECONDS)
        else:
            cluster.primary.kill("PostgreSQL")
        wait_for("a new epoch", lambda: cluster.unhealed() or cluster.epoch == epoch, HEAL_SECONDS, poll_seconds=2)
        return {kind: 1}
