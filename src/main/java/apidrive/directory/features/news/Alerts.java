package apidrive.directory.features.news;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;

/**
 * Lists and dismisses alerts, and turns them off for a credential. An actor that dismisses its own alert gets
 * FORBIDDEN. A list has the newest 20. Thread-safe.
 */
public record Alerts(Database database) {
    private static final String NEWEST = " ORDER BY at DESC LIMIT " + News.MAX_ITEMS;
    private static final String OF_PERSON = Alert.SELECT + """
            JOIN directory.alert_reader AS reader ON reader.alert = id
            WHERE account = ? AND NOT reader.is_dismissed""" + NEWEST;
    private static final String OF_OVERVIEW = Alert.SELECT + "WHERE NOT is_dismissed" + NEWEST;
    private static final String DISMISS = """
            UPDATE directory.alert_reader SET is_dismissed = true FROM directory.alert
             WHERE id = ? AND alert_reader.alert = id AND account = ? RETURNING actor""";
    private static final String DISMISS_ON_OVERVIEW =
            "UPDATE directory.alert SET is_dismissed = true WHERE id = ? RETURNING actor";
    private static final String MUTED = "SELECT id FROM directory.credential WHERE account = ? AND is_muted";
    private static final String SET_MUTED = """
            UPDATE directory.credential SET is_muted = ?
             WHERE id = ? AND (account = ? OR ?) AND kind NOT IN ('password', 'link') RETURNING name""";
    /** A token of the drive can open a session. */
    private static final String IS_CALLER = """
            SELECT FROM (SELECT ?::uuid, ?::uuid) AS caller (actor, sign_in)
             WHERE actor IN (sign_in, (SELECT credential FROM directory.session WHERE id = sign_in))""";

    /** Returns the alerts that a person has got, and has not dismissed. */
    public List<Alert> of(UUID person) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, OF_PERSON, Alert::of, person));
    }

    /** Returns the alerts that no administrator has taken off the overview. */
    public List<Alert> ofOverview() {
        return database.rows(OF_OVERVIEW, Alert::of);
    }

    /** Takes an alert off the news of the caller's account. Its e-mail is still sent. Throws NOT_FOUND. */
    public void dismiss(UUID alert, Audit.Actor caller) {
        dismiss(caller, DISMISS, alert, caller.account().orElseThrow());
    }

    /** Takes an alert off the overview of all administrators. Checks no rights. Throws NOT_FOUND. */
    public void dismissOnOverview(UUID alert, Audit.Actor caller) {
        dismiss(caller, DISMISS_ON_OVERVIEW, alert);
    }

    /** Returns the credentials of an account that raise no alerts. */
    public List<UUID> muted(UUID person) {
        return database.rows(MUTED, Sql::uuid, person);
    }

    /** Turns alerts off or on for a credential of the caller's account; an administrator, any. Throws NOT_FOUND. */
    public void setMuted(UUID credential, boolean isMuted, Audit.Actor caller) {
        database.run(connection -> {
            String name = Sql.first(connection, SET_MUTED, row -> row.getString(1), isMuted, credential,
                    caller.account().orElseThrow(), caller.isAdministrator())
                    .orElseThrow(() -> NOT_FOUND.because("you have no device or key " + credential));
            Audit.recordSuccess(connection, caller, isMuted ? "mute-alerts" : "unmute-alerts", name);
        });
    }

    private void dismiss(Audit.Actor caller, String sql, Object... values) {
        database.run(connection -> {
            UUID actor = Sql.first(connection, sql, Sql::uuid, values)
                    .orElseThrow(() -> NOT_FOUND.because("there is no such alert"));
            if (Sql.exists(connection, IS_CALLER, actor, caller.signIn().orElse(null))) {
                throw FORBIDDEN.because("only another sign-in can dismiss an alert about the one that you use");
            }
        });
    }
}
