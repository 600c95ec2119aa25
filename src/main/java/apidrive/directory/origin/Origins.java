package apidrive.directory.origin;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Audit;

/** Records who set a thing up. The calling method owns the transaction, and has already written the thing. */
public final class Origins {
    /** The condition that the account {@code me} may decide about the thing of the row {@code origin}. */
    static final String MANAGES = """
            (origin.kind = 'application' OR origin.kind IN ('email', 'encryption-key') AND origin.target = me.account
             OR me.is_administrator AND NOT me.is_disabled
             OR origin.kind <> 'member' AND EXISTS (
                SELECT FROM directory.space AS managed
                 WHERE managed.space = origin.space AND (managed.account = me.account OR NOT me.is_disabled
                       AND managed.account IN (
                           SELECT group_id FROM directory.membership
                            WHERE member = me.account AND (role = 'manager' OR role = 'editor'
                                  AND origin.kind = 'share' AND origin.account = me.account)))))
            """;

    /**
     * The condition that a row of {@code origin} belongs to a row of {@code share}. It gives the planner no way to
     * join by the space alone. That looks free while the statistics know no share there, and can take cubic time.
     */
    public static final String IS_OF_SHARE =
            "origin.target = share.id AND origin.space IS NOT DISTINCT FROM share.space";

    private static final String ACCOUNT = """
            SELECT account FROM directory.account
             WHERE account = COALESCE(?::uuid, (SELECT creator FROM directory.session WHERE id = ?::uuid),
                                      (SELECT account FROM directory.origin WHERE token = ?::uuid))""";
    /** Not FOR SHARE: new shared row locks pass a waiting exclusive one, so they could keep a reset waiting. */
    private static final String LOCK_ACCOUNT = ACCOUNT + " FOR NO KEY UPDATE";
    /**
     * An account inherits the sponsors of its sponsor, and never loses one. They are names, not ids. So an intruder
     * hides nothing by demoting or deleting an account, or by creating it again.
     */
    private static final String ADD_SPONSOR = """
            UPDATE directory.account AS person
               SET sponsors = ARRAY(SELECT DISTINCT unnest(person.sponsors || sponsor.sponsors || sponsor.name))
              FROM directory.account AS sponsor WHERE person.account = ? AND sponsor.account = ?""";
    private static final String HOLDER = """
            SELECT token_holder FROM directory.origin
             WHERE token = COALESCE(?::uuid, (SELECT credential FROM directory.session WHERE id = ?::uuid))
               AND token_holder = account""";
    private static final String SET_HOLDER = "UPDATE directory.origin SET token_holder = ?::uuid WHERE token = ?";
    private static final String DELETE =
            "DELETE FROM directory.origin WHERE kind = ? AND target = ? AND space IS NOT DISTINCT FROM ?::integer";
    /** The origin of a session has the credential that opened it, or none. */
    private static final String DELETE_EARLIER = DELETE + """
             AND (? OR account IS NOT DISTINCT FROM ?::uuid)
            AND (NOT ? OR credential IS NOT DISTINCT FROM
                          COALESCE(?::uuid, (SELECT credential FROM directory.session WHERE id = ?::uuid)))
            RETURNING needs_review""";
    /**
     * Inserts nothing if the credential or session has ended since the request was authenticated, or if the account
     * behind a token is not the one that was locked: a token can be deleted and imported, or suspended and kept.
     */
    private static final String INSERT = """
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review,
                                          credential, credential_kind, credential_name)
            SELECT ?, ?, ?::integer, ?::uuid, ?, ?::cidr, ?, used.* FROM (
                SELECT id, kind, name FROM directory.credential WHERE id = ?::uuid AND NOT is_suspended
                   AND COALESCE(account, (SELECT account FROM directory.origin WHERE token = id))
                       IS NOT DISTINCT FROM ?::uuid
                 UNION ALL
                SELECT credential.id,
                       COALESCE(credential.kind, CASE WHEN session.account IS NULL THEN 'link' ELSE 'provider' END),
                       COALESCE(credential.name, session.name)
                  FROM directory.session LEFT JOIN directory.credential ON credential.id = session.credential
                 WHERE session.id = ?::uuid
                 UNION ALL
                SELECT NULL, 'link', ?::text WHERE ?) AS used
            RETURNING NOT EXISTS (SELECT FROM directory.account AS me WHERE me.account = ?::uuid AND NOT %s)"""
            .formatted(MANAGES);
    private static final String REPEAT_FOR_SHARES = """
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential,
                                          credential_kind, credential_name)
            SELECT kind, unnest(?::uuid[]), space, account, actor, client, needs_review, credential, credential_kind,
                   credential_name
              FROM (SELECT * FROM (SELECT * FROM directory.origin WHERE target = ? OFFSET 0) AS first
                     WHERE kind = 'share' AND space = ? AND account IS NOT DISTINCT FROM ?::uuid
                     ORDER BY number DESC LIMIT 1) AS newest""";
    private static final String COPY_OF_SHARES = """
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential,
                                          credential_kind, credential_name, created_at, first_space, saved)
            SELECT kind, target, given.new, account, actor, client, needs_review, credential, credential_kind,
                   credential_name, created_at, COALESCE(first_space, given.old), saved - 'Rights'
              FROM (SELECT ?::integer, ?::integer) AS given (old, new), unnest(?::uuid[]) AS moved (id),
                   LATERAL (SELECT * FROM directory.origin WHERE target = moved.id OFFSET 0) AS earlier
             WHERE space = given.old AND kind = 'share' AND NOT EXISTS (
                   SELECT FROM (SELECT * FROM directory.origin WHERE target = moved.id OFFSET 0) AS later
                    WHERE space = given.new
                      AND (account, credential) IS NOT DISTINCT FROM (earlier.account, earlier.credential))""";
    private static final String INSERT_FIRST_EMAIL = """
            INSERT INTO directory.origin (kind, target, account, actor, client, needs_review, credential_kind,
                                          credential_name)
            VALUES ('email', ?, ?, ?, ?::cidr, false, 'new-account', '')""";
    private static final String INHERIT = """
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential,
                                          credential_kind, credential_name)
            SELECT given.*, heir.account, actor, client,
                   needs_review AND is_last AND given.kind <> 'administrator',
                   CASE WHEN is_last THEN credential END, credential_kind, credential_name
              FROM (SELECT ?::text, ?::uuid, ?::integer) AS given (kind, target, space), directory.origin, LATERAL (
                   SELECT origin.account, true
                    UNION ALL
                   SELECT account, false FROM directory.provider JOIN directory.account AS sponsor
                       ON sponsor.name = ANY (provider.sponsors)
                    WHERE id = origin.provider AND account IS DISTINCT FROM origin.account AND is_administrator
                      AND NOT is_disabled AND given.kind <> 'administrator') AS heir (account, is_last)
             WHERE provider = ? AND NOT EXISTS (
                   SELECT FROM directory.origin AS same
                    WHERE (same.kind, same.target) = (given.kind, given.target)
                      AND (same.space, same.account, same.needs_review)
                          IS NOT DISTINCT FROM (given.space, heir.account, origin.needs_review AND is_last))""";

    /** Identifies a thing. {@code space} is the number of the space that it belongs to. */
    public record Target(OriginKind kind, UUID id, Optional<Integer> space) {
        /** A thing that belongs to no space. */
        public static Target of(OriginKind kind, UUID id) {
            return new Target(kind, id, Optional.empty());
        }

        /** A thing of which each space has one. */
        public static Target ofSpace(OriginKind kind, int space) {
            return new Target(kind, new UUID(0, 0), Optional.of(space));
        }
    }

    /** How an origin is recorded. WIDEN is like ADD, but needs no right to manage the thing. */
    enum Mode { REPLACE, ADD, WIDEN }

    private Origins() {
    }

    /**
     * Records that a client has created or changed a thing; does nothing if it has not signed in.
     * A slow request can outlast a reset, so this throws UNAUTHENTICATED if the credential or session has ended, and
     * FORBIDDEN if the account has lost its right.
     *
     * @return the account whose reset will suspend the thing; for a token or link of the drive, that of its creator
     */
    public static Optional<UUID> record(Connection connection, Target target, Audit.Actor actor) throws SQLException {
        return record(connection, target, actor, Mode.REPLACE);
    }

    /**
     * Records an origin like {@link #record}, but keeps those of other credentials. It is for a thing to which several
     * clients add, so that a later addition does not hide an intruder's.
     */
    public static void add(Connection connection, Target target, Audit.Actor actor) throws SQLException {
        record(connection, target, actor, Mode.ADD);
    }

    private static Optional<UUID> record(Connection connection, Target target, Audit.Actor actor, Mode mode)
            throws SQLException {
        UUID session = actor.session().orElse(null);
        UUID credential = actor.credential().orElse(null);
        if (session == null && credential == null && !actor.isLocalOperator()) {
            return Optional.empty();
        }
        Optional<UUID> account = lockAccount(connection, actor);
        OriginKind kind = target.kind();
        Integer space = target.space().orElse(null);
        if (kind.controlsAccount() && account.isPresent()) {
            addSponsor(connection, target.id(), account.get());
        }
        boolean isAddition = mode != Mode.REPLACE;
        boolean wasInReview = Sql.rows(connection, DELETE_EARLIER, row -> row.getBoolean(1), kind.text(), target.id(),
                space, !kind.hasSeveralOrigins() && !isAddition, account.orElse(null), isAddition, credential, session)
                .contains(true);
        boolean isAllowed = Sql.first(connection, INSERT, row -> row.getBoolean(1), kind.text(), target.id(), space,
                account.orElse(null), actor.name(), actor.client(), wasInReview && kind.hasSeveralOrigins(),
                credential, account.orElse(null), session, actor.name(), actor.isLocalOperator(),
                actor.account().orElse(null))
                .orElseThrow(() -> UNAUTHENTICATED.because("your session or credential has ended; sign in again"));
        if (!isAllowed && mode != Mode.WIDEN) {
            throw FORBIDDEN.because("you no longer have the right to do this");
        }
        if (kind == OriginKind.TOKEN) {
            Sql.run(connection, SET_HOLDER, personBehind(connection, actor).orElse(null), target.id());
        }
        return account;
    }

    /** Like {@link #add} for any number of shares of which the client is no origin, in a few statements. */
    public static void addToShares(Connection connection, int space, List<UUID> shares, Audit.Actor actor)
            throws SQLException {
        addToShares(connection, space, shares, actor, Mode.ADD);
    }

    static void addToShares(Connection connection, int space, List<UUID> shares, Audit.Actor actor, Mode mode)
            throws SQLException {
        if (!shares.isEmpty()) {
            UUID first = shares.get(0);
            Optional<UUID> account =
                    record(connection, new Target(OriginKind.SHARE, first, Optional.of(space)), actor, mode);
            Array others = Sql.array(connection, "uuid", shares.subList(1, shares.size()), id -> id);
            Sql.run(connection, REPEAT_FOR_SHARES, others, first, space, account.orElse(null));
        }
    }

    /**
     * Gives shares that have moved to another space their earlier origins as well; returns the number of new rows.
     * Otherwise a colleague's move would hide an intruder's link from the reset.
     */
    public static int copyOfShares(Connection connection, int from, int to, List<UUID> shares) throws SQLException {
        return Sql.run(connection, COPY_OF_SHARES, from, to, Sql.array(connection, "uuid", shares, id -> id));
    }

    /**
     * Records the e-mail address of a new account as set up by that account, so that its reset suspends the address.
     * An intruder may have deleted the account and created it again.
     */
    public static void recordFirstEmail(Connection connection, UUID account, Audit.Actor actor) throws SQLException {
        Sql.run(connection, INSERT_FIRST_EMAIL, account, account, actor.name(), actor.client());
    }

    /**
     * Records what an identity provider has done to an account as the act of each administrator who has changed the
     * provider. While that waits for a review, the act waits too. Sponsors cover the administrators that it appoints.
     */
    public static void inherit(Connection connection, Target target, UUID provider) throws SQLException {
        if (!target.kind().hasSeveralOrigins()) {
            delete(connection, target);
        }
        Sql.run(connection, INHERIT, target.kind().text(), target.id(), target.space().orElse(null), provider);
    }

    /**
     * Makes a reset of the client's account, or its removal from a group, wait for this transaction. Call it before
     * changing an existing thing: a reset locks the account and then its things, and must not lose a deadlock.
     * Under the lock of a space, check the client's right first: it can keep its own account locked for long.
     *
     * @return the account; for a token or link of the drive, that of its creator
     */
    public static Optional<UUID> lockAccount(Connection connection, Audit.Actor actor) throws SQLException {
        return account(connection, LOCK_ACCOUNT, actor);
    }

    /** Whether a client administers with a token or link for which no account answers, as from {@code admin-link}. */
    public static boolean isOperator(Connection connection, Audit.Actor actor) throws SQLException {
        return actor.isAdministrator() && account(connection, actor).isEmpty() && actor.hasAccess(connection);
    }

    /** Returns the account that {@link #lockAccount} would lock. */
    static Optional<UUID> account(Connection connection, Audit.Actor actor) throws SQLException {
        return actor.account().isPresent() ? actor.account() : account(connection, ACCOUNT, actor);
    }

    private static Optional<UUID> account(Connection connection, String query, Audit.Actor actor) throws SQLException {
        return Sql.first(connection, query, row -> row.getObject(1, UUID.class), actor.account().orElse(null),
                actor.session().orElse(null), actor.credential().orElse(null));
    }

    /** Records the origin if {@code needsOrigin}; otherwise deletes it, because the thing is gone or harmless. */
    public static void update(Connection connection, Target target, boolean needsOrigin, Audit.Actor actor)
            throws SQLException {
        if (needsOrigin) {
            record(connection, target, actor);
        } else {
            delete(connection, target);
        }
    }

    /**
     * Returns the account that has received a token of the drive or a password link; empty if that is unknown. An
     * account that keeps one in a review answers for it, but need not be the one that uses it.
     */
    public static Optional<UUID> holder(Connection connection, UUID token) throws SQLException {
        return Sql.first(connection, HOLDER, row -> row.getObject(1, UUID.class), token, null);
    }

    /** Returns the actor's account, or the {@link #holder} of its token. */
    public static Optional<UUID> personBehind(Connection connection, Audit.Actor actor) throws SQLException {
        return actor.account().isPresent() ? actor.account() : Sql.first(connection, HOLDER,
                row -> row.getObject(1, UUID.class), actor.credential().orElse(null), actor.session().orElse(null));
    }

    /** Records that a reset of {@code sponsor} must suspend any administrator's rights of {@code person}. */
    static void addSponsor(Connection connection, UUID person, UUID sponsor) throws SQLException {
        Sql.run(connection, ADD_SPONSOR, person, sponsor);
    }

    /** Deletes the origins of a thing that no foreign key covers. */
    public static void delete(Connection connection, Target target) throws SQLException {
        Sql.run(connection, DELETE, target.kind().text(), target.id(), target.space().orElse(null));
    }
}
