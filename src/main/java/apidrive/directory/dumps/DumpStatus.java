package apidrive.directory.dumps;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;

/**
 * How much of the directory is in a dump. Times are those of the directory's database.
 *
 * @param dumpedAt  when the last dump of this epoch began; empty if there is none
 * @param changedAt when the oldest change that is in no dump was noticed; empty if none. That takes up to 20
 *                  seconds, or until a running dump has ended
 * @param copies    the number of nodes that are known to have the last dump
 */
public record DumpStatus(Optional<Instant> dumpedAt, Optional<Instant> changedAt, int copies) {
    private static final String READ = "SELECT dumped_at, changed_at, copies FROM directory.dump_status";

    public static DumpStatus read(Database directory) {
        return directory.first(READ, row ->
                new DumpStatus(Instants.nullable(row, 1), Instants.nullable(row, 2), row.getInt(3)))
                .orElse(new DumpStatus(Optional.empty(), Optional.empty(), 0));
    }
}
