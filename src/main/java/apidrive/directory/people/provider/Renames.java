package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.KEY_CONFLICT;
import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.account.Accounts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renames an account that has its name from a provider when the user name changes there. */
final class Renames {
    private static final Logger LOG = LoggerFactory.getLogger(Renames.class);
    private static final String LAST_HOLDER = """
            SELECT account.name FROM directory.former_name AS former JOIN directory.account USING (account)
             WHERE former.name = ? ORDER BY renamed_at DESC LIMIT 1""";

    private Renames() {
    }

    /**
     * Call it before the person is stored. The account keeps its name if it is encrypted, or if another has or had the
     * new one. Throws FORBIDDEN if the provider is turned off.
     */
    static void follow(Database database, Provider provider, Person person, String client) {
        String wanted = Names.ofPerson(person);
        database.autocommit(connection -> findOutdated(connection, provider, person)).ifPresent(name -> {
            try {
                database.run(connection -> {  // of its own, because it begins with the lock of the space
                    Accounts.lockWithSpace(connection, name);
                    ProviderRow.lockActive(connection, provider, person.issuer());
                    if (findOutdated(connection, provider, person).equals(Optional.of(name))) {
                        Accounts.rename(connection, name, wanted, new Audit.Actor(Follower.ACTOR, client));
                    }
                });
            } catch (ProblemException e) {
                if (!KEY_CONFLICT.matches(e) && !NAME_TAKEN.matches(e) && !NOT_FOUND.matches(e)) {
                    throw e;
                }
                LOG.info("an account does not follow its provider's rename account={} reason={}", name,
                        e.getMessage());
            }
        });
    }

    /** A person whose name is the subject has no user name. */
    private static Optional<String> findOutdated(Connection connection, Provider provider, Person person)
            throws SQLException {
        String wanted = Names.ofPerson(person);
        Optional<String> name = Link.find(connection, provider.kind(), person.subject())
                .filter(_ -> !person.name().equals(person.subject()))
                .filter(link -> !Names.ofPerson(link.person()).equals(wanted))
                .filter(Renames::hasNameOfProvider).flatMap(Link::account);
        return name.isPresent() && (AccountNames.mayRegister(connection, wanted)
                || Sql.first(connection, LAST_HOLDER, row -> row.getString(1), wanted).equals(name))
                ? name : Optional.empty();
    }

    /** The name may have the number that {@link AccountNames#freeName} adds. */
    private static boolean hasNameOfProvider(Link link) {
        return link.account().filter(name -> name.equals(Names.ofPerson(link.person()))
                        || name.matches(Pattern.quote(Names.stem(link.person())) + "\\d*"))
                .filter(name -> !AccountNames.isReserved(name)).isPresent();
    }
}
