package apidrive.directory.base.identity;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.SIGN_IN_AGAIN;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Keeps a credential from creating a stronger one: a step that gives lasting control needs a sign-in of the last ten
 * minutes, or the operator's link or a token made with it. Opening a session with a token or link is no sign-in.
 */
public record RecentSignIn(Database database) {
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    private static final String IS_ENOUGH = """
            SELECT credential.account IS NULL AND origin.account IS NULL
              FROM directory.credential LEFT JOIN directory.origin ON token = id WHERE id = ?::uuid
             UNION ALL
            SELECT account IS NULL AND creator IS NULL
                   OR created_at > now() - ?::interval AND account IS NOT NULL
              FROM directory.session WHERE id = ?::uuid""";
    private static final String RENEW = """
            WITH proof AS (DELETE FROM directory.session WHERE id = ? RETURNING account, created_at)
            UPDATE directory.session SET created_at = proof.created_at
              FROM proof WHERE id = ? AND session.account = proof.account""";

    /**
     * Throws SIGN_IN_AGAIN unless the actor may take such a step, and UNAUTHENTICATED if its access has ended. Jobs
     * and the operator's commands pass: they have no session or credential in the directory.
     */
    public static void require(Connection connection, Audit.Actor actor) throws SQLException {
        if (actor.session().isEmpty() && actor.credential().isEmpty()) {
            return;
        }
        boolean isEnough = Sql.first(connection, IS_ENOUGH, row -> row.getBoolean(1), actor.credential().orElse(null),
                MAX_AGE.toString(), actor.session().orElse(null))
                .orElseThrow(() -> UNAUTHENTICATED.because("your session or credential has ended; sign in again"));
        if (!isEnough) {
            throw SIGN_IN_AGAIN.because("this needs a sign-in of the last " + MAX_AGE.toMinutes()
                    + " minutes, or a link from 'apidrive admin-link' or a token made with it");
        }
    }

    /** Runs {@link #require(Connection, Audit.Actor)} in a transaction of its own. */
    public void require(Audit.Actor actor) {
        database.run(connection -> require(connection, actor));
    }

    /**
     * Ends the new session of {@code proof}, and counts its sign-in for {@code session}. So a browser keeps its
     * cookie, and uploads in its other tabs go on. Throws FORBIDDEN if the two have different accounts.
     */
    public void renew(UUID session, Identity proof) {
        if (database.update(RENEW, proof.requireSession(), session) == 0) {
            throw FORBIDDEN.because("you have signed in as " + proof.name()
                    + ", but this page is open for another account").withReason("other-account");
        }
    }
}
