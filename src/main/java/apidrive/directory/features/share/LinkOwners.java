package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;

/**
 * Hands links over to another owner. A link gives no more than its owner may give now: the view {@code right_in_force}
 * checks that at each use, so no way of losing a right can forget it. Shares with an address or with everybody count
 * as links here. Thread-safe.
 */
public final class LinkOwners {
    private static final String IS_MANAGED_LINK = """
            directory.is_link(subject) AND (? OR space IN (SELECT space FROM (%s) AS managed))"""
            .formatted(ShareAccess.MANAGED);
    private static final String OWNED = Shares.SORTED.formatted(
            "creator = (SELECT account FROM directory.account WHERE name = lower(?)) AND " + IS_MANAGED_LINK,
            Share.SELECT + "WHERE space.name = COALESCE(?::text, space.name) AND state NOT IN ('ended', 'used-up')");
    private static final String HAND_OVER = """
            UPDATE directory.share
               SET creator = COALESCE((SELECT heir WHERE directory.may_share(heir, space)),
                                      (SELECT account FROM directory.space WHERE space = share.space))
              FROM (SELECT ?::uuid) AS given (heir) WHERE id = ? AND %s
            RETURNING space, (SELECT name FROM directory.account WHERE account = creator)"""
            .formatted(IS_MANAGED_LINK);
    private static final String NOTE_STOPPED = """
            INSERT INTO directory.link_stop (space, owner, owner_name)
            SELECT space, account, display_name FROM directory.account, LATERAL (
                   SELECT DISTINCT space FROM directory.share WHERE creator = account OFFSET 0) AS shared
             WHERE account = ? AND NOT directory.may_share(account, space)
                ON CONFLICT (space, owner) DO UPDATE SET stopped_at = now()""";

    private record HandedOver(int space, String owner) {
    }

    private final Database database;

    public LinkOwners(Database database) {
        this.database = database;
    }

    /**
     * Returns a page of a person's links that have not ended, sorted by id. It has only those of spaces that the
     * actor manages or administers, and only those of {@code space} if that is present.
     */
    public Page<Share> ownedBy(String owner, Optional<String> space, UUID after, Audit.Actor actor) {
        return database.inTransactionByIndex(connection -> Share.page(connection, OWNED, Shares.PAGE, after,
                owner, actor.isAdministrator(), actor.account().orElse(null), space.orElse(null)));
    }

    /**
     * Gives links a new owner; they keep their addresses. A link passes to its space if there is no {@code heir}, or
     * if the heir may not share there. Throws NOT_FOUND, and changes nothing, unless the actor manages or administers
     * the spaces of all.
     */
    public void handOver(List<UUID> links, Optional<UUID> heir, Audit.Actor actor) {
        database.run(connection -> handOver(connection, links, heir, actor));
    }

    /** Gives links a new owner like {@link #handOver(List, Optional, Audit.Actor)}, in the caller's transaction. */
    public static void handOver(Connection connection, List<UUID> links, Optional<UUID> heir, Audit.Actor actor)
            throws SQLException {
        for (UUID id : links) {
            HandedOver link = Sql.first(connection, HAND_OVER, row -> new HandedOver(row.getInt(1), row.getString(2)),
                    heir.orElse(null), id, actor.isAdministrator(), actor.account().orElse(null))
                    .orElseThrow(() -> NOT_FOUND.because("you manage no link " + id + "; load the list again"));
            Origins.record(connection, new Origins.Target(OriginKind.SHARE, id, Optional.of(link.space())), actor);
            Audit.recordSuccess(connection, actor, "hand-over-link", id + " to " + link.owner());
        }
    }

    /** Lets the news tell managers of the links that have stopped. Call it after an account has lost a right. */
    public static void noteStopped(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, NOTE_STOPPED, account);
    }
}
