package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.health.Check;
import apidrive.common.name.Printable;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.Phrases;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;

/**
 * The last run of {@link LdapJob}. It is a row, so that the admin page of every node shows it.
 *
 * @param people  enabled people that the server listed
 * @param problem why the run disabled no account
 * @param removal the {@link Removal#id} if the run has stopped to ask; it then ended no membership either
 */
public record LdapRun(Instant at, int people, int groups, Optional<String> problem, Optional<String> removal) {
    private static final String SELECT = "SELECT at, people, groups, problem, removal FROM directory.ldap_run";
    /** A confirmation that arrives just before the end of a run is left for the next one. */
    private static final String STORE = """
            INSERT INTO directory.ldap_run (kind, at, people, groups, problem, removal)
            SELECT kind, ?, ?, ?, ?, ? FROM directory.provider WHERE kind = 'ldap'
                ON CONFLICT (kind) DO UPDATE
               SET at = excluded.at, people = excluded.people, groups = excluded.groups, problem = excluded.problem,
                   removal = excluded.removal,
                   is_confirmed = ldap_run.is_confirmed AND ldap_run.removal IS NOT DISTINCT FROM excluded.removal""";
    private static final String CONFIRM =
            "UPDATE directory.ldap_run SET is_confirmed = true WHERE removal = ? RETURNING problem";
    private static final String IS_CONFIRMED = "SELECT FROM directory.ldap_run WHERE removal = ? AND is_confirmed";

    static Optional<LdapRun> find(Database database) {
        return database.first(SELECT, row -> new LdapRun(Instants.instant(row, 1), row.getInt(2), row.getInt(3),
                Optional.ofNullable(row.getString(4)), Optional.ofNullable(row.getString(5))));
    }

    /** Throws NOT_FOUND unless the last run has stopped at this removal. */
    static void confirm(Database database, String removal, Audit.Actor actor) {
        database.run(connection -> Audit.recordSuccess(connection, actor, "confirm-removal",
                Sql.first(connection, CONFIRM, row -> row.getString(1), Printable.of(removal)).orElseThrow(() ->
                        NOT_FOUND.because("the last comparison does not ask for this; look at it again"))));
    }

    static boolean isConfirmed(Database database, String removal) {
        return database.first(IS_CONFIRMED, _ -> true, removal).isPresent();
    }

    void store(Database database) {
        database.run(connection -> Sql.run(connection, STORE, at, people, groups, problem.orElse(null),
                removal.orElse(null)));
    }

    /** Returns a warning if the last comparison with the LDAP server had a problem. */
    public static Check check(Database database) {
        return find(database).flatMap(run -> run.problem.map(problem -> Check.warning(
                "People who have left LDAP or its groups keep their access",
                Phrases.sentence(problem) + (run.removal.isPresent() ? " This needs your confirmation." : ""))))
                .orElse(Check.ok("No comparison with an LDAP server has failed"));
    }

    Document toDocument() {
        return new Document().with("At", at).with("People", people).with("Groups", groups)
                .with("Problem", problem.orElse(null)).with("Removal", removal.orElse(null));
    }
}
