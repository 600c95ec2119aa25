package apidrive.directory.features.share;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;

/**
 * The links that are older than the {@link apidrive.directory.features.policy.LinkRules}, and do not meet them. They
 * keep working until an administrator ends them: a changed setting must not cut off customers unseen. Thread-safe.
 */
public final class OldLinks {
    /**
     * The condition on a row of {@code share} and its {@code right}. The hour allows for the clock of the node that
     * has set the end.
     */
    static final String BREAKS_RULES = """
            (secret IS NOT NULL AND (ends_at IS NULL OR ends_at > now())
             AND (password IS NULL AND (SELECT links_need_password FROM directory.policy)
                  OR COALESCE(ends_at, 'infinity')
                     > (SELECT now() + make_interval(hours => 24 * max_link_days + 1) FROM directory.policy)) IS TRUE)
            """;

    private static final String COUNT = """
            SELECT count(*) FROM directory.share JOIN directory.right USING (space, entry, subject)
             WHERE\s""" + BREAKS_RULES;
    private static final String END = """
            UPDATE directory.right AS granted SET ends_at = now() FROM directory.share
             WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
               AND\s""" + BREAKS_RULES;

    private final Database database;

    public OldLinks(Database database) {
        this.database = database;
    }

    public long count() {
        return database.first(COUNT, row -> row.getLong(1)).orElseThrow();
    }

    /** Ends them now, and returns their number. Their creators can reopen them by meeting the rules. */
    public int end(Audit.Actor actor) {
        return database.inTransaction(connection -> {
            int ended = Sql.run(connection, END);
            Audit.recordSuccess(connection, actor, "end-old-links", String.valueOf(ended));
            return ended;
        });
    }
}
