"""Judges a file of samples. It compares the median of the run's last third with that of the one before.

A value that grows steadily from zero rises by 67 %. Growth within the tolerances needs a longer run.
"""

import collections
import fnmatch
import json
import statistics

MIB = 1 << 20
MIN_SAMPLES = 10  # of the resources, in each third
MAX_FAILED_SHARE = 0.2  # of an actor's steps, because a failover interrupts some
MIN_REUSE = 10  # a server writes at least this many bytes of WAL for each byte by which its database grows
# A faster machine dumps more often, so these tables are judged by their retention: 5 minutes, 12 hours and 7 days.
DUMP_TABLES = "apidrive.directory_dump"
MAX_DUMPS = 31 + 12 + 7
# These have a limit, but need more than an hour to reach it. Each pattern matches "KIND of PLACE".
LEVEL_OFF_LATER = [
    f"* {DUMP_TABLES}*",
    "* apidrive.chunk_sum",  # a row for each of 66,560 ranges of ids, once the range has had a chunk
    "* directory.alert_file",  # keeps an hour of changes
    "index bytes of * directory.text_file",  # is rebuilt when it has 16 MB too many
]

# A value may rise by this share of itself, or by this amount if that is more.
Tolerance = collections.namedtuple("Tolerance", "share amount")
TOLERANCES = {
    "heap": Tolerance(0.05, 0),
    "JVM memory": Tolerance(0.05, 0),
    "PostgreSQL memory": Tolerance(0.2, 0),
    "threads": Tolerance(0.1, 0),
    "descriptors": Tolerance(0.1, 0),
    "connections": Tolerance(0.1, 3),
    "replication slots": Tolerance(0, 1),
    "database bytes": Tolerance(0.15, 0),
    "table bytes": Tolerance(0.25, MIB // 4),
    "index bytes": Tolerance(0.25, MIB // 4),
    "rows": Tolerance(0.25, 15),
    "files": Tolerance(0, 20),
    "file bytes": Tolerance(0, 2 * MIB),
    "relative latency": Tolerance(0.5, 0),
}
# These are summed over the machines, because they move with the primary.
SUMMED = ("PostgreSQL memory", "connections", "replication slots")
MAY_BE_ZERO = {"uploaded objects"}  # only an interrupted client leaves one
SHOWN = [*TOLERANCES, "WAL bytes", "milliseconds", "load"]
SHOWN_AS_SUM = ("rows", "table bytes", "index bytes", "files", "file bytes")


class Run:
    """`thirds[kind][place]` has three lists of values; `counts` has the sums of failovers and aged rows."""

    def __init__(self, file):
        self.lines = [json.loads(line) for line in file.read_text().splitlines()]
        self.steps = [line for line in self.lines if line["action"] == "step"]
        self.seconds = 1 + max(line["second"] for line in self.steps)
        self.thirds = collections.defaultdict(lambda: collections.defaultdict(lambda: ([], [], [])))
        self.counts = collections.Counter()
        for line in self.steps:
            if line["actor"] in ("Failovers", "Ageing"):
                self.counts.update(line.get("values", {}))
            else:
                self.add(line.get("values", {}), 3 * line["second"] // self.seconds)

    def add(self, values, third):
        sums = collections.Counter()
        for name, value in values.items():
            kind, place = name.split(": ")
            sums[kind, "all" if kind in SUMMED else place] += value
        for (kind, place), value in sums.items():
            self.thirds[kind][place][third].append(value)

    def medians(self, kind):
        places = self.thirds[kind].items()
        return {place: [statistics.median(third or [0]) for third in thirds] for place, thirds in places}

    def maxima(self, kind):
        """Returns the highest values after the warm-up."""
        return {place: max(second + last, default=0) for place, (_, second, last) in self.thirds[kind].items()}

    def rises(self, kind):
        return {place: last - second for place, (_, second, last) in self.medians(kind).items()}


def growth(run):
    for kind, tolerance in TOLERANCES.items():
        for place, (_, before, last) in run.medians(kind).items():
            is_queue = kind == "rows" and 0 in run.thirds[kind][place][-1]  # it fills, and is emptied again
            if is_queue or any(fnmatch.fnmatchcase(f"{kind} of {place}", pattern) for pattern in LEVEL_OFF_LATER):
                continue
            if last - before > max(tolerance.share * before, tolerance.amount):
                yield f"{kind} of {place}: rose from {before:,.1f} to {last:,.1f}"


def waste(run):
    """WAL is judged by its limit: PostgreSQL keeps files for standbys and for reuse until it reaches that."""
    for place, size in run.maxima("WAL bytes").items():
        if size > run.maxima("WAL limit")[place]:
            yield f"the WAL of {place} exceeded its limit, with {size:,} bytes"
    for place, rows in run.maxima("rows").items():
        if place.endswith(DUMP_TABLES) and rows > MAX_DUMPS:
            yield f"{place} has {rows} dumps, more than their retention keeps"
    for place, rise in run.rises("database bytes").items():
        if MIN_REUSE * rise > run.rises("WAL written")[place]:
            yield f"{place} does not reuse freed space: it grew by {rise:,.0f} bytes"
    for place, rows in run.maxima("overdue").items():
        if rows:
            yield f"{place}: {rows} rows stayed after their retention had ended"


def errors(run):
    for line in run.lines:
        if "error" in line and (line["is_defect"] or line["action"] != "step" or line["actor"] == "Failovers"):
            yield f"{line['actor']}.{line['action']} at {line['second']} s: {line['error']}"
    for actor, (steps, failed) in outcomes(run).items():
        if failed > MAX_FAILED_SHARE * steps:
            yield f"{actor}: {failed} of {steps} steps failed"


def gaps(run):
    """A run that has done too little must not pass."""
    if min(map(len, run.thirds["load"]["machine"])) < MIN_SAMPLES:
        yield "the run has too few samples"
    if run.lines[-1]["action"] != "verify":
        yield "the run has not ended with a check of the data"
    for name, count in run.counts.items():
        if not count and name not in MAY_BE_ZERO:
            yield f"no row has reached the end of its retention: {name}"


def outcomes(run):
    """Returns for each actor the number of its steps, and of those that failed."""
    steps = collections.Counter(line["actor"] for line in run.steps)
    failed = collections.Counter(line["actor"] for line in run.steps if "error" in line)
    return {actor: (steps[actor], failed[actor]) for actor in steps}


def summarize(run):
    print(f"Medians of the thirds of {run.seconds / 60:.0f} minutes:")
    for kind in SHOWN:
        medians = run.medians(kind)
        if kind in SHOWN_AS_SUM:
            medians = {"all": map(sum, zip(*medians.values()))}
        for place, thirds in medians.items():
            print(f"  {kind + ', ' + place:30}", *(f"{median:16,.1f}" for median in thirds))
    print("Steps, and failed steps:", outcomes(run))
    print("Failovers, and aged rows:", dict(run.counts))


def judge(file):
    """Prints a summary, and returns a sentence for each fault."""
    run = Run(file)
    summarize(run)
    return [fault for check in (gaps, errors, growth, waste) for fault in check(run)]
