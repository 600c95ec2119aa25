package apidrive.directory.origin;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.config.PublicAccess;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.account.Audit;

/**
 * Records who has opened registration or widened public access, because both would let an intruder back in. These are
 * {@link OriginKind#SETTINGS} without a space. They are forgotten after 30 days, so that an administrator's forgotten
 * password does not close a drive that has long been open. The calling method owns the transaction.
 */
public final class PolicyOrigins {
    /** For {@link Effects}. Public access returns to {@code Earlier}, its value before it was first widened. */
    static final String SUSPEND = """
            WITH chosen AS (SELECT saved FROM directory.origin WHERE number = ANY (?) AND space IS NULL)
            UPDATE directory.policy
               SET public_access = LEAST(public_access, (SELECT min(saved ->> 'Earlier') FROM chosen)),
                   is_registration_open = is_registration_open
                       AND NOT EXISTS (SELECT FROM chosen WHERE saved @> '{"Registration": true}')
             WHERE EXISTS (SELECT FROM chosen)""";  // none, read and write are also in alphabetical order
    /** For {@link Effects}. The 30 days begin again. */
    static final String KEEP = """
            WITH chosen AS (
                UPDATE directory.origin SET created_at = now() WHERE number = ANY (?) AND space IS NULL
                RETURNING saved)
            UPDATE directory.policy
               SET public_access = GREATEST(public_access, (SELECT max(saved ->> 'PublicAccess') FROM chosen)),
                   is_registration_open = is_registration_open
                       OR EXISTS (SELECT FROM chosen WHERE saved @> '{"Registration": true}')
             WHERE EXISTS (SELECT FROM chosen)""";

    private static final Origins.Target REGISTRATION = Origins.Target.of(OriginKind.SETTINGS, new UUID(0, 1));
    private static final Origins.Target PUBLIC_ACCESS = Origins.Target.of(OriginKind.SETTINGS, new UUID(0, 2));
    private static final String LOCK =
            "SELECT FROM directory.origin WHERE target IN (?, ?) AND kind = 'settings' ORDER BY number FOR UPDATE";
    private static final String SAVE_REGISTRATION = """
            UPDATE directory.origin SET saved = '{"Registration": true}' WHERE target = ? AND kind = 'settings'""";
    private static final String SAVE_ACCESS = """
            UPDATE directory.origin SET saved = jsonb_build_object('Earlier', ?::text, 'PublicAccess', ?::text)
             WHERE target = ? AND kind = 'settings'""";
    private static final String EARLIER_ACCESS =
            "SELECT saved ->> 'Earlier' FROM directory.origin WHERE target = ? AND kind = 'settings'";
    private static final String LOCK_OPENER = """
            SELECT account FROM directory.account
             WHERE account = (SELECT account FROM directory.origin
                               WHERE target = ? AND kind = 'settings' AND NOT needs_review)
               FOR NO KEY UPDATE""";
    /** One statement, so that it sees the policy and its origin at the same moment. */
    private static final String INHERIT_IF_OPEN = """
            WITH opened AS (SELECT * FROM directory.origin
                             WHERE target = ? AND kind = 'settings' AND account IS NOT NULL AND NOT needs_review),
            inherited AS (
                INSERT INTO directory.origin (kind, target, account, actor, client, needs_review, credential,
                                              credential_kind, credential_name, saved)
                SELECT 'account', ?, account, actor, ?::cidr, false, credential, credential_kind, credential_name,
                       saved
                  FROM opened)
            SELECT FROM directory.policy WHERE (SELECT account FROM opened) IS NOT DISTINCT FROM ?::uuid
               AND (is_registration_open
                    OR EXISTS (SELECT FROM directory.policy_setting WHERE override @> '{"Registration": true}'))""";
    private static final String DELETE_OLD = """
            DELETE FROM directory.origin WHERE target IN (?, ?) AND kind = 'settings' AND NOT needs_review
               AND created_at < now() - interval '30 days'""";

    private PolicyOrigins() {
    }

    /** Takes locks in the order of a reset or review. Call it before locking the policy. */
    public static void lock(Connection connection, Audit.Actor actor) throws SQLException {
        Origins.lockAccount(connection, actor);
        Sql.run(connection, LOCK, REGISTRATION.id(), PUBLIC_ACCESS.id());
    }

    /** Records that registration has just been opened or closed. Throws like {@link Origins#record}. */
    public static void recordRegistration(Connection connection, boolean isOpen, Audit.Actor actor)
            throws SQLException {
        Origins.update(connection, REGISTRATION, isOpen, actor);
        Sql.run(connection, SAVE_REGISTRATION, REGISTRATION.id());
    }

    /** Records that public access has just been changed. Throws like {@link Origins#record}. */
    public static void recordPublicAccess(Connection connection, PublicAccess before, PublicAccess after,
            Audit.Actor actor) throws SQLException {
        PublicAccess earlier = Sql.first(connection, EARLIER_ACCESS, row -> row.getString(1), PUBLIC_ACCESS.id())
                .flatMap(PublicAccess::parse).orElse(before);
        if (earlier.includes(after)) {
            Origins.delete(connection, PUBLIC_ACCESS);
        } else if (!before.includes(after)) {
            Origins.record(connection, PUBLIC_ACCESS, actor);
        }
        Sql.run(connection, SAVE_ACCESS, earlier.text(), after.text(), PUBLIC_ACCESS.id());
    }

    /**
     * Records a registered account like one that the administrator who opened registration has invited. Throws
     * FORBIDDEN if registration was closed after the request began.
     *
     * @param client the address from which the person has registered
     */
    public static void recordRegistered(Connection connection, UUID account, String client) throws SQLException {
        Optional<UUID> opener =
                Sql.first(connection, LOCK_OPENER, row -> row.getObject(1, UUID.class), REGISTRATION.id());
        if (!Sql.exists(connection, INHERIT_IF_OPEN, REGISTRATION.id(), account, client,
                opener.orElse(null))) {
            throw FORBIDDEN.because("registration has just been closed; ask an administrator for an invitation");
        }
        if (opener.isPresent()) {
            Origins.addSponsor(connection, account, opener.get());
        }
    }

    /** Forgets the changes of more than 30 days ago, unless they wait for a review. */
    public static void deleteOld(Database database) {
        database.update(DELETE_OLD, REGISTRATION.id(), PUBLIC_ACCESS.id());
    }
}
