package apidrive.directory.people.ldap;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.health.Check;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.Phrases;
import apidrive.common.wire.Document;

/**
 * The last run of {@link LdapJob}. It is a row, so that the admin page of every node shows it.
 *
 * @param people  enabled people that the server listed
 * @param problem why the run disabled no account
 */
public record LdapRun(Instant at, int people, int groups, Optional<String> problem) {
    private static final String SELECT = "SELECT at, people, groups, problem FROM directory.ldap_run";
    private static final String STORE = """
            INSERT INTO directory.ldap_run (kind, at, people, groups, problem)
            SELECT kind, ?, ?, ?, ? FROM directory.provider WHERE kind = 'ldap'
                ON CONFLICT (kind) DO UPDATE
               SET at = excluded.at, people = excluded.people, groups = excluded.groups, problem = excluded.problem""";

    static Optional<LdapRun> find(Database database) {
        return database.first(SELECT, row -> new LdapRun(Instants.instant(row, 1), row.getInt(2), row.getInt(3),
                Optional.ofNullable(row.getString(4))));
    }

    void store(Database database) {
        database.run(connection -> Sql.run(connection, STORE, at, people, groups, problem.orElse(null)));
    }

    /** Returns a warning if the last comparison with the LDAP server had a problem. */
    public static Check check(Database database) {
        return find(database).flatMap(LdapRun::problem)
                .map(problem -> Check.warning("People who have left the LDAP server are not being disabled",
                        Phrases.sentence(problem)))
                .orElse(Check.ok("No comparison with an LDAP server has failed"));
    }

    Document toDocument() {
        return new Document().with("At", at).with("People", people).with("Groups", groups)
                .with("Problem", problem.orElse(null));
    }
}
