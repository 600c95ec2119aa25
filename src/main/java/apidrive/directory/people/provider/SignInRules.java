package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;

/** Whether providers are the only way in, and when credentials pause. An actor must have a session. Thread-safe. */
public final class SignInRules {
    /** How often {@link #recordCheck} must be called. */
    public static final Duration CHECK_INTERVAL = Duration.ofHours(1);

    private static final String STATES = "SELECT * FROM directory.provider ORDER BY kind DESC";
    private static final String PROVIDER_OF_SESSION = """
            SELECT provider.kind FROM directory.session JOIN directory.provider ON provider.kind = session.provider
             WHERE session.id = ?::uuid AND NOT is_off""";
    private static final String SET_ONLY_WAY_IN = "UPDATE directory.provider SET is_only_way_in = true WHERE kind = ?";
    private static final String OPEN_OTHER_WAYS =
            "UPDATE directory.provider SET is_only_way_in = false WHERE is_only_way_in";
    private static final String END_OTHER_SESSIONS =
            "DELETE FROM directory.session WHERE account IS NOT NULL AND provider IS NULL";
    private static final String SET_PAUSE = "UPDATE directory.provider SET pause_days = ?::integer WHERE kind = ?";
    private static final String NEEDS_CHECK = """
            SELECT FROM directory.provider WHERE kind = ? AND pause_days IS NOT NULL AND NOT is_off
               AND (checked_at IS NULL OR checked_at <= ? OR checked_at > ?)""";
    /** A longer gap means that the drive was down, so it does not count either. */
    private static final String ADD_UPTIME = """
            UPDATE directory.provider SET checked_at = now.at, uptime = uptime
                   + CASE WHEN ? THEN LEAST(GREATEST(now.at - checked_at, '0'), 2 * ?::interval) ELSE '0' END
              FROM (SELECT ?::timestamptz) AS now (at) WHERE kind = ?""";
    private static final String PROVIDER_OF_ACCOUNT = """
            SELECT kind FROM directory.provider_link AS link JOIN directory.provider USING (kind, issuer)
             WHERE account = ? AND (EXISTS (SELECT FROM directory.provider WHERE is_only_way_in AND NOT is_off)
                   OR NOT EXISTS (SELECT FROM directory.credential WHERE account = link.account AND kind = 'password'))
             ORDER BY kind""";

    /**
     * The state of a provider.
     *
     * @param isOnlyWayIn whether accounts can sign in through providers only
     * @param pauseDays   the days without a sign-in after which the credentials of its people pause
     */
    public record State(ProviderKind kind, String name, String issuer, boolean isOff, boolean isOnlyWayIn,
            Optional<Integer> pauseDays) {
    }

    private final Database database;

    public SignInRules(Database database) {
        this.database = database;
    }

    /** Returns the providers that are set up. */
    public List<State> states() {
        return database.rows(STATES, row -> new State(ProviderKind.parse(row.getString("kind")), row.getString("name"),
                row.getString("issuer"), row.getBoolean("is_off"),
                row.getBoolean("is_only_way_in") && !row.getBoolean("is_off"),
                Optional.ofNullable(row.getObject("pause_days", Integer.class))));
    }

    /** Returns the provider through which an account must sign in, LDAP first; empty if a stored password works. */
    public Optional<ProviderKind> providerOf(UUID account) {
        return database.first(PROVIDER_OF_ACCOUNT, row -> ProviderKind.parse(row.getString(1)), account);
    }

    /**
     * Refuses all sign-ins of accounts except those through a provider, and ends their sessions; or accepts them
     * again. App passwords, keys and the admin link always work. Turning it on throws WOULD_LOCK_OUT unless the actor
     * has signed in through a provider: that proves that an administrator can.
     */
    public void setOnlyWayIn(boolean isOn, Audit.Actor actor) {
        database.run(connection -> {
            if (isOn) {
                closeOtherWays(connection, actor);
            } else if (Sql.run(connection, OPEN_OTHER_WAYS) > 0) {
                Audit.recordSuccess(connection, actor, "set-only-way-in", "off");
            }
        });
    }

    private static void closeOtherWays(Connection connection, Audit.Actor actor) throws SQLException {
        ProviderKind kind = Sql.first(connection, PROVIDER_OF_SESSION, row -> ProviderKind.parse(row.getString(1)),
                actor.session().orElse(null)).orElseThrow(() -> WOULD_LOCK_OUT.because(
                        "first sign in as an administrator through the provider, which shows that this works"));
        ProviderRow.lock(connection, kind).recordChange(connection, actor, "set-only-way-in", "on");
        Sql.run(connection, SET_ONLY_WAY_IN, kind.text());
        Sql.run(connection, END_OTHER_SESSIONS);
    }

    /** Sets the days after which the credentials of a provider's people pause; empty for never. Throws NOT_FOUND. */
    public void setPause(ProviderKind kind, Optional<Integer> days, Audit.Actor actor) {
        database.run(connection -> {
            ProviderRow.lock(connection, kind);
            Audit.recordSuccess(connection, actor, "set-pause", kind.text() + " days=" + days.orElse(null));
            Sql.run(connection, SET_PAUSE, days.orElse(null), kind.text());
            Pauses.resume(connection);
        });
    }

    /** Whether credentials pause at this provider, and its last check is {@link #CHECK_INTERVAL} old. */
    public boolean needsCheck(ProviderKind kind, Instant now) {
        return database.first(NEEDS_CHECK, _ -> true, kind.text(), now.minus(CHECK_INTERVAL), now).isPresent();
    }

    /** Counts the time since the last check, and pauses the accounts that are overdue, if the provider works. */
    public void recordCheck(ProviderKind kind, boolean works, Instant now) {
        database.run(connection -> {
            Sql.run(connection, ADD_UPTIME, works, CHECK_INTERVAL.toString(), now, kind.text());
            Pauses.resume(connection);
            if (works) {
                Pauses.pause(connection, new Audit.Actor(Follower.ACTOR, null));
            }
        });
    }
}
