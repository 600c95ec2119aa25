package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/** The pins of a restored or adopted directory that are not yet known to have their copies. Thread-safe. */
public final class RevivedPins {
    /** Counts end here, because a restore leaves a row for each file, and the health check counts often. */
    public static final int MAX_COUNT = 10_000;
    static final int EXPEDITE_BATCH = 10_000;  // rows in a transaction

    private static final String DUE = """
            SELECT pin, is_lost, object_pin.root, file.root FROM (
                SELECT pin, is_lost FROM directory.revived_pin WHERE due_at <= ? ORDER BY due_at LIMIT ?) AS due
              LEFT JOIN directory.object_pin USING (pin)
              LEFT JOIN LATERAL (
                   SELECT root FROM (SELECT space, root FROM directory.content WHERE content = due.pin
                                      UNION ALL SELECT space, root FROM directory.part WHERE pin = due.pin) AS found
                    WHERE NOT EXISTS (SELECT FROM directory.piece_set
                                       WHERE space = found.space AND pin = due.pin
                                         AND state = 'active' AND release_at IS NULL) LIMIT 1) AS file ON true""";
    private static final String COUNT = """
            SELECT (SELECT count(*) FROM (
                        SELECT FROM directory.revived_pin WHERE lacks_copies AND NOT is_lost LIMIT %1$d) AS unchecked),
                   (SELECT count(*) FROM (
                        SELECT FROM directory.revived_pin AS revived WHERE lacks_copies AND is_lost AND (
                               EXISTS (SELECT FROM directory.content WHERE content = revived.pin)
                            OR EXISTS (SELECT FROM directory.part WHERE pin = revived.pin)
                            OR EXISTS (SELECT FROM directory.object_pin WHERE pin = revived.pin))
                         LIMIT %1$d) AS lost)""".formatted(MAX_COUNT);
    private static final String DELETE = "DELETE FROM directory.revived_pin WHERE pin = ANY (?)";
    private static final String POSTPONE =
            "UPDATE directory.revived_pin SET lacks_copies = ?, is_lost = ?, due_at = ? WHERE pin = ANY (?)";
    private static final String EXPEDITE = """
            UPDATE directory.revived_pin SET due_at = 'epoch' WHERE pin = ANY (ARRAY(
                   SELECT pin FROM directory.revived_pin WHERE due_at > 'epoch' ORDER BY due_at LIMIT ?))""";
    /** Foreign keys pass a content's new id on to its versions and parts. */
    private static final List<String> REPLACE_OWNER = List.of(
            "UPDATE directory.content SET content = directory.claim_pin(?) WHERE content = ?",
            "UPDATE directory.part SET pin = directory.claim_pin(?) WHERE pin = ?",
            "UPDATE directory.object_pin SET pin = directory.claim_pin(?) WHERE pin = ?");
    private static final String REPLACE_IN_UPLOAD = "UPDATE directory.upload SET pin = ? WHERE pin = ?";
    private static final String REPLACE_IN_SETS = """
            UPDATE directory.piece_set
               SET content = CASE content WHEN given.old THEN given.new ELSE content END,
                   pin = CASE pin WHEN given.old THEN given.new ELSE pin END
              FROM (SELECT ?::uuid AS new, ?::uuid AS old) AS given
             WHERE content = COALESCE((SELECT content FROM directory.part WHERE pin = given.new LIMIT 1),
                                      given.old)""";

    /** A pin to check. It has no root if it was deleted meanwhile, or if its bytes are in pieces. */
    record Due(UUID pin, boolean wasLost, Optional<ChunkId> root) {
    }

    /** What a check found out about a pin that is to be checked again. */
    enum Finding {
        /** No node that answered has released it, but some did not answer. */
        PROBABLY_INTACT,
        LACKS_COPIES,
        /** A chunk is on no node. */
        LOST
    }

    /**
     * Numbers of contents, parts and objects, each up to {@link #MAX_COUNT}.
     *
     * @param unchecked those that may lack copies
     * @param lost      those of which a chunk is on no node
     */
    public record Counts(long unchecked, long lost) {
    }

    private final Database directory;

    public RevivedPins(Database directory) {
        this.directory = directory;
    }

    public Counts count() {
        return directory.inTransactionByIndex(connection ->
                Sql.first(connection, COUNT, row -> new Counts(row.getLong(1), row.getLong(2))).orElseThrow());
    }

    List<Due> due(Instant now, int limit) {
        return directory.inTransactionByIndex(connection -> Sql.rows(connection, DUE, RevivedPins::due, now, limit));
    }

    /** Makes a batch of postponed checks due; returns whether more may be waiting. */
    boolean expedite() {
        return directory.inTransactionByIndex(connection ->
                Sql.run(connection, EXPEDITE, EXPEDITE_BATCH) == EXPEDITE_BATCH);
    }

    /** Ends the check of these pins. */
    void finish(Collection<UUID> pins) {
        directory.run(connection -> Sql.run(connection, DELETE, array(connection, pins)));
    }

    void postpone(Collection<UUID> pins, Finding finding, Instant until) {
        directory.run(connection -> Sql.run(connection, POSTPONE, finding != Finding.PROBABLY_INTACT,
                finding == Finding.LOST, until, array(connection, pins)));
    }

    /**
     * Puts {@code fresh}, which all chunks have, in the place of {@code old}, and ends its check. The pin that is left
     * over is released at {@code releaseAt}: that is {@code fresh} if the file was deleted meanwhile.
     */
    void replace(UUID old, UUID fresh, Instant releaseAt) {
        directory.inTransactionByIndex(connection -> {
            int owners = 0;
            for (String statement : REPLACE_OWNER) {
                int changed;
                do {  // a move that the statement has waited for may have given the old pin to another space
                    changed = Sql.run(connection, statement, fresh, old);
                    owners += changed;
                } while (changed > 0);
            }
            if (owners > 0) {
                Sql.run(connection, REPLACE_IN_UPLOAD, fresh, old);
                Sql.run(connection, REPLACE_IN_SETS, fresh, old);
            }
            PendingReleases.add(connection, Deleted.withoutPayer(owners > 0 ? old : fresh), releaseAt);
            return Sql.run(connection, DELETE, array(connection, List.of(old)));
        });
    }

    /** Releases a new pin that not all chunks have. */
    void release(UUID fresh, Instant now) {
        directory.run(connection -> PendingReleases.add(connection, Deleted.withoutPayer(fresh), now));
    }

    private static Due due(ResultSet row) throws SQLException {
        Optional<ChunkId> ofObject = Optional.ofNullable(row.getObject(3, UUID.class)).map(ChunkId::new);
        Optional<ChunkId> ofFile = Optional.ofNullable(row.getBytes(4)).map(Digest::ofBytes).map(ChunkId::of);
        return new Due(row.getObject(1, UUID.class), row.getBoolean(2), ofFile.or(() -> ofObject));
    }

    private static Object array(Connection connection, Collection<UUID> pins) throws SQLException {
        return connection.createArrayOf("uuid", pins.toArray());
    }
}
