package apidrive.directory.dumps;

import java.util.Collection;
import java.util.stream.Collectors;

import apidrive.common.sql.Database;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices from its dumps that a directory has gone back in time. A node that was restored together with its directory
 * remembers nothing later, but its peers do. Only the directory can sign a dump, so a peer cannot stop a drive by
 * claiming a later epoch.
 */
public final class LaterDumps {
    private static final Logger LOG = LoggerFactory.getLogger(LaterDumps.class);
    private static final String MARK_BEHIND = """
            UPDATE directory.identity SET is_behind = true
             WHERE id = ? AND NOT is_behind
               AND (epoch, COALESCE((SELECT number FROM directory.dump_status), 0)) < (?, ?)""";

    private LaterDumps() {
    }

    /** Marks the directory as behind if one of the nodes has a dump of a state that the directory has not reached. */
    public static void compare(Database directory, Collection<DumpHolder.Memory> nodes) {
        nodes.stream().flatMap(node -> node.dumps().keySet().stream()).sorted(SignedDump.NEWEST_FIRST)
                .collect(Collectors.toMap(SignedDump::directory, dump -> dump, (newer, older) -> newer))
                .forEach((id, dump) -> {
                    if (directory.update(MARK_BEHIND, id, dump.epoch(), dump.number()) > 0) {
                        LOG.warn("a dump is later than the directory dump={} epoch={} at={}", dump.id(), dump.epoch(),
                                dump.at());
                    }
                });
    }
}
