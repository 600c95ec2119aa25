package apidrive.directory.origin;

import static apidrive.directory.origin.OriginKind.ADMINISTRATOR;
import static apidrive.directory.origin.OriginKind.APPLICATION;
import static apidrive.directory.origin.OriginKind.EMAIL;
import static apidrive.directory.origin.OriginKind.JOIN_TOKEN;
import static apidrive.directory.origin.OriginKind.LIFECYCLE;
import static apidrive.directory.origin.OriginKind.PROVIDER;
import static apidrive.directory.origin.OriginKind.ROLE;
import static apidrive.directory.origin.OriginKind.SETTINGS;
import static apidrive.directory.origin.OriginKind.SHARE;
import static apidrive.directory.origin.OriginKind.STORAGE_POLICY;
import static apidrive.directory.origin.OriginKind.STORE;
import static apidrive.directory.origin.OriginKind.TOKEN;
import static apidrive.directory.origin.OriginKind.WEBHOOK;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Credential;
import apidrive.directory.store.StoragePolicy;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;

/** The statements for each kind of thing. Their only parameter is the numbers of the origins to act on. */
record Effects(Multimap<OriginKind, String> statements) {
    /** The copies that a suspended policy falls back to, and that a space without a setting counts as. */
    private static final int COPIES = StoragePolicy.DEFAULT.layout().pieces();
    /** Looks up the share of each origin by its key, whatever the statistics say. */
    private static final String SHARES = """
            SELECT share.*, saved FROM directory.origin, LATERAL (
                   SELECT id, space, entry, subject FROM directory.share WHERE %s OFFSET 0) AS share
             WHERE number = ANY (?) OFFSET 0""".formatted(Origins.IS_OF_SHARE);

    static final Effects SUSPEND = new Effects(Map.of(
            // A share that has moved between spaces has several origins. The first suspension saves the rights in all.
            SHARE, """
            WITH marked AS MATERIALIZED (
                SELECT DISTINCT id, space, entry, subject, (
                       SELECT array_remove(ARRAY[
                                  CASE WHEN may_see THEN 'see' END, CASE WHEN may_read THEN 'read' END,
                                  CASE WHEN may_add THEN 'add' END, CASE WHEN may_change THEN 'change' END,
                                  CASE WHEN may_delete THEN 'delete' END], NULL)
                         FROM directory.right
                        WHERE (space, entry, subject) = (share.space, share.entry, share.subject)) AS rights
                  FROM (%s) AS share),
            saved AS (
                UPDATE directory.origin SET saved = saved || jsonb_build_object('Rights', rights) FROM marked AS share
                 WHERE %s AND rights <> '{}')
            UPDATE directory.right
               SET may_see = false, may_read = false, may_add = false, may_change = false, may_delete = false
             WHERE (space, entry, subject) IN (SELECT space, entry, subject FROM marked WHERE rights <> '{}')"""
                    .formatted(SHARES, Origins.IS_OF_SHARE),
            // Chunks whose release is scheduled, but not done, serve the reads again.
            STORE, """
            WITH suspended AS (
                UPDATE directory.store SET is_suspended = true
                 WHERE store IN (SELECT store FROM directory.origin WHERE number = ANY (?)) RETURNING store),
            kept AS (
                DELETE FROM directory.pending_release AS pending USING directory.piece_set AS moved
                 WHERE pending.pin = moved.pin AND pending.due_at > now() AND state = 'active'
                   AND NOT EXISTS (SELECT FROM directory.released_pin WHERE pin = moved.pin)
                   AND EXISTS (SELECT FROM directory.piece JOIN suspended USING (store)
                                WHERE (piece.space, piece.piece_set) = (moved.space, moved.piece_set))
                RETURNING moved.content, moved.pin, pending.due_at)
            UPDATE directory.piece_set AS moved SET release_at = kept.due_at FROM kept
             WHERE (moved.content, moved.pin) = (kept.content, kept.pin) AND state = 'active'""",
            STORAGE_POLICY, """
            WITH suspended AS (
                UPDATE directory.origin SET saved = jsonb_build_object('Location', location, 'DataPieces', data_pieces,
                           'ParityPieces', parity_pieces, 'MinBytes', min_bytes, 'MinAgeSeconds', min_age_seconds)
                  FROM directory.storage_policy AS policy WHERE policy.space = origin.space AND number = ANY (?)
                RETURNING origin.space)
            UPDATE directory.storage_policy
               SET location = 'servers', data_pieces = 1, parity_pieces = %d, min_bytes = %d, min_age_seconds = 0
             WHERE space IN (SELECT * FROM suspended)""".formatted(COPIES - 1, StoragePolicy.DEFAULT_MIN_BYTES),
            SETTINGS, """
            WITH suspended AS (
                UPDATE directory.origin SET saved = jsonb_build_object('HistoryDays', history_days, 'Copies', copies,
                           'KeepsS3History', CASE WHEN s3_history OR had_s3_history THEN s3_history END)
                  FROM directory.space WHERE space.space = origin.space AND number = ANY (?) RETURNING origin.space)
            UPDATE directory.space
               SET history_days = GREATEST(history_days, most_days), s3_history = s3_history OR had_s3_history,
                   copies = CASE WHEN COALESCE(copies, %d) < most_copies THEN most_copies ELSE copies END,
                   earlier_copies = array_remove(earlier_copies, copies) || copies
             WHERE space IN (SELECT * FROM suspended)""".formatted(COPIES),
            WEBHOOK, setSuspended("webhook", true),
            APPLICATION, setSuspended("application", true),
            EMAIL, """
            WITH suspended AS (
                UPDATE directory.origin SET saved = jsonb_build_object('Email', email)
                  FROM directory.account WHERE account.account = person AND number = ANY (?) RETURNING person),
            links AS (
                DELETE FROM directory.credential
                 WHERE account IN (SELECT * FROM suspended) AND kind = 'link' AND name = '%s')
            UPDATE directory.account SET email = NULL WHERE account IN (SELECT * FROM suspended)"""
                    .formatted(Credential.MAILED_LINK),
            TOKEN, setSuspended("credential", true),
            LIFECYCLE, setSuspended("lifecycle", true),
            // An unused join token would end within an hour anyway, so it leaves nothing to review.
            JOIN_TOKEN, """
            WITH unused AS (
                DELETE FROM directory.join_token
                 WHERE used_by IS NULL AND id IN (SELECT target FROM directory.origin WHERE number = ANY (?))
                RETURNING id)
            DELETE FROM directory.origin WHERE target IN (SELECT id FROM unused) AND kind = 'join-token'"""))
            .and(SETTINGS, PolicyOrigins.SUSPEND)
            .and(PROVIDER, setSuspended("provider", true))
            .and(ROLE, """
            WITH removed AS (
                DELETE FROM directory.membership USING directory.origin JOIN directory.space USING (space)
                 WHERE number = ANY (?) AND member = person AND group_id = space.account RETURNING member, space, role)
            UPDATE directory.origin SET saved = jsonb_build_object('Role', role) FROM removed
             WHERE kind = 'role' AND (person, origin.space) = (member, removed.space)""");

    /** Runs when the origins no longer need a review. */
    static final Effects KEEP = new Effects(Map.of(
            SHARE, """
            UPDATE directory.right AS granted
               SET may_see = saved -> 'Rights' @> '"see"', may_read = saved -> 'Rights' @> '"read"',
                   may_add = saved -> 'Rights' @> '"add"', may_change = saved -> 'Rights' @> '"change"',
                   may_delete = saved -> 'Rights' @> '"delete"'
              FROM (%s) AS share
             WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
               AND NOT (SELECT bool_or(needs_review) FROM directory.origin WHERE %s)"""
                    .formatted(SHARES, Origins.IS_OF_SHARE),
            STORE, """
            UPDATE directory.store
               SET is_suspended = EXISTS (SELECT FROM directory.origin WHERE store = store.store AND needs_review)
             WHERE store IN (SELECT store FROM directory.origin WHERE number = ANY (?))""",
            STORAGE_POLICY, """
            UPDATE directory.storage_policy AS policy
               SET location = saved ->> 'Location', data_pieces = (saved ->> 'DataPieces')::smallint,
                   parity_pieces = (saved ->> 'ParityPieces')::smallint, min_bytes = (saved ->> 'MinBytes')::bigint,
                   min_age_seconds = (saved ->> 'MinAgeSeconds')::bigint
              FROM directory.origin WHERE policy.space = origin.space AND number = ANY (?)""",
            SETTINGS, """
            UPDATE directory.space
               SET history_days = (saved ->> 'HistoryDays')::integer, copies = (saved ->> 'Copies')::integer,
                   s3_history = saved @> '{"KeepsS3History": true}',
                   earlier_copies = array_remove(earlier_copies, copies) || copies
              FROM directory.origin WHERE space.space = origin.space AND number = ANY (?)""",
            APPLICATION, setSuspended("application", false),
            // An address that another account has taken meanwhile stays there.
            EMAIL, """
            UPDATE directory.account SET email = saved ->> 'Email' FROM directory.origin
             WHERE account.account = person AND number = ANY (?)
               AND NOT EXISTS (SELECT FROM directory.account AS other WHERE other.email = saved ->> 'Email')""",
            WEBHOOK, setSuspended("webhook", false),
            TOKEN, setSuspended("credential", false),
            LIFECYCLE, setSuspended("lifecycle", false),
            ADMINISTRATOR, """
            UPDATE directory.account SET is_administrator = true
             WHERE account IN (SELECT person FROM directory.origin WHERE number = ANY (?))"""))
            .and(SETTINGS, PolicyOrigins.KEEP)
            .and(PROVIDER, setSuspended("provider", false))
            .and(ROLE, """
            INSERT INTO directory.membership (member, group_id, role)
            SELECT person, space.account, saved ->> 'Role' FROM directory.origin JOIN directory.space USING (space)
             WHERE number = ANY (?) AND NOT EXISTS (
                   SELECT FROM directory.origin AS other
                    WHERE (other.kind, other.person, other.space) = ('role', origin.person, origin.space)
                      AND needs_review)
                ON CONFLICT DO NOTHING""");

    /** A store stays suspended while it is being removed, so that its files go on moving to the servers. */
    static final Effects REMOVE = new Effects(Map.of(
            SHARE, """
            DELETE FROM directory.right WHERE (space, entry, subject) IN (
                SELECT space, entry, subject FROM (%s) AS share)""".formatted(SHARES),
            STORE, """
            UPDATE directory.store SET is_draining = true
             WHERE store IN (SELECT store FROM directory.origin WHERE number = ANY (?))""",
            ROLE, """
            DELETE FROM directory.origin WHERE kind = 'role' AND (person, space) IN (
                SELECT person, space FROM directory.origin WHERE number = ANY (?))""",
            SETTINGS, PolicyOrigins.SUSPEND,  // again, because a node of 1.0.0-rc.1 only marks these
            WEBHOOK, delete("webhook"),
            LIFECYCLE, delete("lifecycle"),
            // Only OpenID Connect pauses accounts.
            PROVIDER, """
            WITH deleted AS (%s RETURNING kind)
            UPDATE directory.account SET is_paused = false WHERE is_paused AND 'oidc' IN (SELECT kind FROM deleted)"""
                    .formatted(delete("provider")),
            APPLICATION, delete("application"),
            TOKEN, delete("credential")));

    /**
     * Locks the things that have several origins, in a statement before the effect. Otherwise one account could keep
     * a thing while the reset of another suspends it, and neither would see the other (write skew). A suspended role
     * has no row, so its group stands for it.
     */
    private static final Map<OriginKind, String> LOCKS = Map.of(
            SHARE, lock("share", "id", "target"),
            STORE, lock("store", "store", "target"),
            ROLE, lock("account", "account", "(SELECT account FROM directory.space WHERE space = origin.space)"));

    /** A row of {@code origin}. */
    record Row(long number, OriginKind kind) {
        /** Reads the first two columns. */
        static Row of(ResultSet row) throws SQLException {
            return new Row(row.getLong(1), OriginKind.parse(row.getString(2)));
        }
    }

    private Effects(Map<OriginKind, String> statements) {
        this(Multimaps.forMap(statements));
    }

    /** Adds a statement; {@link Map#of} takes only ten, and one for each kind. */
    private Effects and(OriginKind kind, String statement) {
        Multimap<OriginKind, String> all = ArrayListMultimap.create(statements);
        all.put(kind, statement);
        return new Effects(all);
    }

    /** Runs the statements for these origins, in the order of {@link OriginKind}. */
    void apply(Connection connection, List<Row> rows) throws SQLException {
        for (OriginKind kind : OriginKind.values()) {
            Long[] numbers = rows.stream().filter(row -> row.kind() == kind).map(Row::number).toArray(Long[]::new);
            if (numbers.length > 0 && statements.containsKey(kind)) {
                Array origins = connection.createArrayOf("bigint", numbers);
                if (LOCKS.containsKey(kind)) {
                    Sql.run(connection, LOCKS.get(kind), origins);
                }
                for (String statement : statements.get(kind)) {
                    Sql.run(connection, statement, origins);
                }
            }
        }
    }

    /** {@code value} is the expression that gives the {@code key} for a row of {@code origin}. */
    private static String lock(String table, String key, String value) {
        return """
                SELECT count(*) FROM (
                    SELECT FROM directory.%1$s
                     WHERE %2$s = ANY (ARRAY(SELECT %3$s FROM directory.origin WHERE number = ANY (?)))
                     ORDER BY %2$s FOR NO KEY UPDATE) AS locked""".formatted(table, key, value);
    }

    private static String setSuspended(String table, boolean value) {
        return """
                UPDATE directory.%s SET is_suspended = %s
                 WHERE id IN (SELECT target FROM directory.origin WHERE number = ANY (?))""".formatted(table, value);
    }

    private static String delete(String table) {
        return "DELETE FROM directory.%s WHERE id IN (SELECT target FROM directory.origin WHERE number = ANY (?))"
                .formatted(table);
    }
}
