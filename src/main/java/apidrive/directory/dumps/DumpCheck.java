package apidrive.directory.dumps;

import static apidrive.common.text.Phrases.span;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntSupplier;

import apidrive.common.health.Check;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;

/**
 * Reports a dump that is missing, late, or on one server only. {@link DumpJob} keeps postponing the next dump while
 * nothing changes, so a job that hangs or runs nowhere is late too.
 *
 * @param servers the number of servers of the drive, including those that are away
 */
public record DumpCheck(Database directory, IntSupplier servers) {
    private static final Duration MAX_DELAY = Duration.ofMinutes(5);  // enough for a failover and a few retries
    private static final int MIN_COPIES = 2;  // so that one outlives the server that has the directory
    private static final String READ = """
            SELECT now(), (SELECT COALESCE(next_dump_at, changed_at, dumped_at) FROM directory.dump_status),
                   EXISTS (SELECT FROM directory.content) OR EXISTS (SELECT FROM directory.object_pin)""";

    /** Asks the directory; throws if it is away. */
    public Check check() {
        DumpStatus dump = DumpStatus.read(directory);
        return directory.first(READ, row ->
                check(dump, Instants.instant(row, 1), Instants.nullable(row, 2), row.getBoolean(3))).orElseThrow();
    }

    private Check check(DumpStatus dump, Instant now, Optional<Instant> dueAt, boolean hasFiles) {
        Duration delay = Duration.between(dueAt.orElse(now), now);
        if (delay.compareTo(MAX_DELAY) > 0) {
            String reason = dump.changedAt()
                    .map(at -> "Changes of the last " + span(Duration.between(at, now)) + " are in no dump")
                    .orElse("The latest changes may be in no dump");
            return Check.warning(reason, "If the directory is lost now, so are these changes. The dump is "
                    + span(delay) + " late; the job directory-dump or the log says why.");
        }
        if (dump.dumpedAt().isEmpty()) {
            return !hasFiles ? Check.ok("There are no files to dump yet")
                    : Check.warning("Names and accounts have no dump yet",
                            "If the directory is lost now, so are all files. The first dump takes about a minute.");
        }
        if (hasFiles && dump.copies() < Math.min(MIN_COPIES, servers.getAsInt())) {
            return Check.warning("The last dump is on one server only",
                    "It would be lost with that server. Check that the other servers answer and have room.");
        }
        return Check.ok("The last dump was made " + span(Duration.between(dump.dumpedAt().get(), now)) + " ago");
    }
}
