"""The kinds of rounds. Each harms the cluster; the round then ends all faults that are left, and waits for healing."""

import contextlib
import shutil
import threading
import time

from faults.cluster import HEAL_SECONDS, VOTERS
from faults.machines import DAMAGES, PARTS
from faults.rclone import Copies
from faults.waiting import Failed, wait_for
from faults.wires import DIRECTIONS

FAILOVER_SECONDS = (3, 11)  # after the loss of the primary: from the first suspicion until after the promotion
QUIET_SECONDS = 60
# Segments of 1 MiB; a primary keeps at most 256 MiB for a standby.
SKIP_WAL = "SELECT pg_create_restore_point('skip'), pg_switch_wal() FROM generate_series(1, 300)"
# Each node's job that asks for this lock then waits in a transaction; requests do not use the table.
BLOCK_JOBS = ["BEGIN", "LOCK directory.job_lock", f"SELECT pg_sleep({HEAL_SECONDS})"]
JOB_SECONDS = 2  # a node without the lock asks for it every second
SENDER_SECONDS = 11  # by then a primary has given up on a silent standby
CONSTANT_RELATIONS = ["pg_ts_parser", "pg_ts_parser_prsname_index"]  # no change ever overwrites their pages
EVICT_PAGES = ["\\connect postgres\nSELECT pg_buffercache_evict_all()"]


def victim(round):
    return round.random.choice([round.primary, round.primary, round.standby])


def any_fault(round, machine, part):
    round.random.choice([round.kill, round.freeze] + [round.cut] * round.cluster.wires.can_cut)(machine, part)


def await_clone(machine):
    wait_for("a clone", lambda: not machine.is_cloning() and "none began", HEAL_SECONDS, poll_seconds=0.02)


def kill_primary(round):
    """Kills the primary's machine, and brings it back with its old data after the failover."""
    round.kill(round.primary, "machine")
    round.survive()


def freeze_primary(round):
    """Freezes the primary's machine, and lets it go on after the failover."""
    round.freeze(round.primary, "machine")
    round.survive()


def kill(round):
    """Kills a JVM, a directory's PostgreSQL or a machine."""
    round.kill(victim(round), round.random.choice(PARTS))
    round.survive()


def freeze(round):
    """Freezes a JVM, a directory's PostgreSQL or a machine."""
    round.freeze(victim(round), round.random.choice(PARTS))
    round.survive()


def cut(round):
    """Disconnects the JVM's port, PostgreSQL's port or both from the other machines, but not from the clients."""
    round.cut(victim(round), round.random.choice(PARTS))
    round.survive()


def cut_one_way(round):
    """Drops only the packets, or only the connections, of one direction."""
    round.cut(victim(round), round.random.choice(PARTS), round.random.choice(list(DIRECTIONS)[1:]))
    round.survive()


def cut_one_link(round):
    """Disconnects two machines from each other; the third reaches both."""
    round.cut(victim(round), "machine", peer=round.other_standby)
    round.survive()


def brief(round):
    """Ends a fault of the primary in the middle of the failover."""
    round.random.choice([round.freeze] + [round.cut] * round.cluster.wires.can_cut)(
        round.primary, round.random.choice(PARTS[1:])
    )
    time.sleep(round.random.uniform(*FAILOVER_SECONDS))


def during_failover(round):
    """Harms a standby in the middle of a failover. One of the two machines may lose its disk."""
    destroyed = round.random.choice([None, None, None, round.primary, round.standby])
    for machine, part in ((round.primary, "machine"), (round.standby, round.random.choice(PARTS))):
        if machine is destroyed:
            round.destroy(machine)
        else:
            any_fault(round, machine, part)
        time.sleep(round.random.uniform(*FAILOVER_SECONDS))


def during_clone(round):
    """Harms any machine while an old primary is cloned again. That machine may lose its disk."""
    freeze_primary(round)
    round.repair()
    await_clone(round.primary)
    machine = round.random.choice([round.primary, round.standby, round.other_standby])
    round.tell("during its clone")
    if round.random.random() < 0.25:
        round.destroy(machine)
    else:
        any_fault(round, machine, round.random.choice(PARTS))
    time.sleep(round.random.uniform(*FAILOVER_SECONDS))


def destroy(round):
    """Destroys a machine with its disk. It joins again at the same URL, with a new token."""
    round.destroy(victim(round))
    round.survive()


def destroy_raft(round):
    """Deletes the Raft state of a node, and nothing else."""
    machine = victim(round)
    round.kill(machine, "JVM")
    round.tell("delete its Raft state")
    shutil.rmtree(machine.data / "directory/raft")


def damage(round):
    """Overwrites files of a standby with noise."""
    round.damage(round.standby, round.random.choice(list(DAMAGES)))
    round.survive()


@contextlib.contextmanager
def expecting_clone(machine):
    before = machine.count_logged("directory cloned")
    yield
    wait_for("a new clone", lambda: machine.count_logged("directory cloned") == before and "none ended", HEAL_SECONDS)


def flip_bit(round):
    """Flips a bit in a table or index of any copy, and kills its PostgreSQL. The copy must be cloned again."""
    machine, relation = round.random.choice([round.primary, round.standby]), round.random.choice(CONSTANT_RELATIONS)
    round.tell(f"flip a bit in {relation}")
    with expecting_clone(machine):
        machine.flip_bit(machine.sql([f"SELECT pg_relation_filepath('{relation}')"]))
        round.kill(machine, "PostgreSQL")


def flip_used_bit(round):
    """Flips a bit in a page of the running primary that all nodes read. It must hand over, and be cloned again."""
    machine = round.primary
    round.tell(f"flip a bit of {round.name(machine)}")
    file = machine.sql(["SELECT pg_relation_filepath('directory.identity')"])
    before = machine.count_logged("damaged page")

    def unnoticed():  # PostgreSQL may overwrite the page, or keep it in memory
        if machine.count_logged("damaged page") > before:
            return None
        machine.flip_bit(file)
        with contextlib.suppress(Failed):  # the session ends with the primary
            machine.sql(EVICT_PAGES)
        return "the node has logged none"

    with expecting_clone(machine):
        wait_for("a report of the damage", unnoticed, HEAL_SECONDS, poll_seconds=1)


def far_behind(round):
    """Freezes a standby until the primary has deleted WAL that it needs. It must be cloned again."""
    round.freeze(round.standby, "PostgreSQL")
    round.tell("skip WAL")
    round.primary.sql([SKIP_WAL])
    time.sleep(SENDER_SECONDS)
    round.primary.sql(["CHECKPOINT"] * 2)
    round.repair()
    await_clone(round.standby)


def fill_disk(round):
    """Fills a disk, and keeps it full."""
    round.fill_disk(victim(round))
    round.survive()


def kill_all(round):
    """Kills all machines at once."""
    for machine in round.cluster.machines:
        round.harm(machine, f"kill {round.name(machine)}")
        machine.freeze("machine")
    for machine in round.cluster.machines:
        machine.kill("machine")


def switch(round):
    """Asks any node for a planned switch. No request may fail."""
    cluster, asked = round.cluster, round.random.choice(round.cluster.machines)
    round.allows_503 = False
    round.tell(f"switch at {round.name(asked)}")
    status, body = cluster.call(asked, "POST", "/api/admin/directory/switch", {}, seconds=HEAL_SECONDS)
    if status not in (200, 202, 204):
        round.faults.append(f"the switch got {status} {body}")
        return
    wait_for(
        "another primary",
        lambda: cluster.unhealed() or cluster.primary is round.primary and "it is the same",
        HEAL_SECONDS,
        1,
    )


def switch_busy(round):
    """Asks for a planned switch during slow requests, and while jobs have transactions that do not end."""

    def block_jobs():
        with contextlib.suppress(Failed):  # the session ends with the primary
            round.primary.sql(BLOCK_JOBS)

    blocker = threading.Thread(target=block_jobs, daemon=True)
    blocker.start()
    with round.clients.slow_requests():
        blocker.join(JOB_SECONDS)
        if not blocker.is_alive():
            raise Failed("the jobs could not be blocked")
        switch(round)


def drain(round):
    """Drains the primary's node until it may be switched off, and then takes that back. No request may fail."""
    cluster, machine = round.cluster, round.primary
    round.allows_503 = False
    round.tell(f"drain {round.name(machine)}")

    def unfinished():
        repair = cluster.ask(machine, "GET", "/api/admin/network/repair")
        return not (repair and repair["Drain"]["Done"]) and f"it reports {repair and repair['Drain']}"

    cluster.ask(machine, "PUT", "/api/admin/network/state", {"State": "draining"})
    wait_for("the end of the drain", unfinished, HEAL_SECONDS, poll_seconds=1)
    if machine in cluster.with_part("primary", cluster.directory(round.standby)):
        round.faults.append("the drained node still has the primary")
    cluster.may_lack_copies = True
    cluster.ask(machine, "PUT", "/api/admin/network/state", {"State": "active"})


def restart_all(round):
    """Stops each node with SIGTERM and starts it again, as an upgrade does. No request to another node may fail."""
    round.allows_503 = False
    for machine in round.random.sample(round.cluster.machines, len(round.cluster.machines)):
        round.harm(machine, f"restart {machine.name}" + " (primary)" * (machine is round.cluster.primary))
        machine.stop()
        round.await_writes()
        round.heal()


def rclone(round, machine=None):
    """Destroys a machine during `rclone copy` to another one, by S3 and WebDAV; then runs `rclone check`."""
    machine = machine or victim(round)
    copies = Copies(round.cluster, round.clients.account, round.other_standby, f"rclone-{round.number}")
    try:
        copies.await_first_files()
        round.destroy(machine)
    finally:
        round.faults += copies.finish()


def rclone_primary(round):
    """Destroys the primary's machine during `rclone copy`."""
    rclone(round, round.primary)


def replace_voter(round):
    """Destroys a voter, and waits until the fourth node has taken its place."""
    destroy(round)
    round.cluster.await_healed()


def quiet(round):
    """Harms nothing for a minute. There must be no failover."""
    epoch = round.cluster.epoch
    time.sleep(QUIET_SECONDS)
    round.cluster.await_healed()
    if round.cluster.epoch != epoch:
        round.faults.append("there was a failover")


# How often each kind comes in a run, relative to the others. Kinds that restart no JVM cost less time.
SHARES = {
    kill_primary: 2,
    freeze_primary: 2,
    kill: 3,
    freeze: 4,
    cut: 3,
    cut_one_way: 4,
    cut_one_link: 2,
    brief: 3,
    during_failover: 4,
    during_clone: 3,
    destroy: 1,
    destroy_raft: 1,
    damage: 2,
    flip_bit: 2,
    flip_used_bit: 1,
    far_behind: 1,
    fill_disk: 1,
    drain: 1,
    kill_all: 1,
    switch: 2,
    switch_busy: 1,
    restart_all: 1,
    rclone: 1,
    replace_voter: 2,
    rclone_primary: 0,
    quiet: 0,
}
# These destroy a disk or allow no failed request, so the chunks of an earlier loss must be repaired first.
NEED_ALL_COPIES = [during_failover, during_clone, destroy, drain, restart_all, rclone, rclone_primary, replace_voter]
NEED_NAMESPACES = [cut, cut_one_way, cut_one_link, fill_disk]
ORDINARY = [kill_primary, destroy, rclone_primary, switch]  # these must log no error and no stack trace
QUICK = [switch_busy, flip_used_bit, freeze_primary, rclone_primary]


def possible(can_cut, nodes):
    return [
        kind
        for kind in SHARES
        if (can_cut or kind not in NEED_NAMESPACES) and (nodes > VOTERS or kind is not replace_voter)
    ]
