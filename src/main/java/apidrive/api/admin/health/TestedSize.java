package apidrive.api.admin.health;

import java.time.Instant;
import java.util.List;

import apidrive.chunk.Inventory;
import apidrive.chunk.Summary;
import apidrive.common.health.Check;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.Phrases;
import apidrive.common.wire.IdPrefix;

/** Warns before a drive or a server grows beyond the sizes that {@code ops/bench} has tried. Nothing is refused. */
public final class TestedSize {
    static final long FILES = 10_000_000;
    static final long CHUNKS = 50_000_000;
    private static final double NEAR = 0.9;
    private static final String ENTRIES = "SELECT " + Sql.estimatedRows("directory.entry");

    private TestedSize() {
    }

    /** Checks the number of files and folders, those in the trash included. */
    public static Check ofDrive(Database directory) {
        long entries = directory.first(ENTRIES, row -> row.getLong(1)).orElseThrow();
        return entries < NEAR * FILES ? Check.ok("The drive is within the tested size")
                : Check.warning("The drive has about " + Phrases.count(entries, "file", "files and folders"),
                        advice(FILES, "files") + "Give the directory more memory, and try how long a restore takes.");
    }

    /** Checks the number of chunks on this server; {@code server} is its host and port. */
    public static Check ofServer(String server, Inventory inventory, Instant now) {
        long chunks = inventory.summaries(List.of(IdPrefix.ALL), 0, now).stream().mapToLong(Summary::count).sum();
        return chunks < NEAR * CHUNKS ? Check.ok("The server is within the tested size")
                : Check.warning("Server " + server + " has " + Phrases.count(chunks, "chunk", "chunks"),
                        advice(CHUNKS, "chunks on a server") + "Add a server, so that each has fewer.");
    }

    private static String advice(long tested, String units) {
        return "API Drive was tested with " + Phrases.count(tested, units, units) + ". It accepts more, but may get "
                + "slower. ";
    }
}
