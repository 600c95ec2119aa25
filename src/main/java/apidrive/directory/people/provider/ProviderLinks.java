package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.LdapAccounts;
import apidrive.directory.people.signin.ExternalSignIn;

/** Lets administrators link accounts to the people of a provider. An actor must have a session. Thread-safe. */
public final class ProviderLinks {
    private static final String ALL = Link.SELECT + "WHERE kind = ? AND subject > ? ORDER BY subject LIMIT ?";
    private static final String OF_ACCOUNT = Link.SELECT + "WHERE account = ? ORDER BY kind";
    private static final String DELETE_FORMER =
            "DELETE FROM directory.provider_link WHERE kind = ? AND account = ? AND issuer <> ?";
    private static final String DELETE =
            "DELETE FROM directory.provider_link WHERE kind = ? AND issuer = ? AND subject = ?";
    /** Otherwise a token from before the link would get the rights of the person. */
    private static final String LIMIT_TOKENS = """
            UPDATE directory.credential SET administers = false
             WHERE account = ? AND administers AND kind <> 'password'""";
    private static final String END_SESSIONS = "DELETE FROM directory.session WHERE provider = ? AND account = ?";

    private final Database database;

    public ProviderLinks(Database database) {
        this.database = database;
    }

    /** Returns the linked and the waiting people of a provider, sorted by subject. Reads them page by page. */
    public Stream<Link> all(ProviderKind kind) {
        return Page.stream(last -> database.inTransaction(connection -> {
            PageBuilder<Link> page = new PageBuilder<>(PageLimit.STREAMED, link -> PageLimit.bytes(link.toString()));
            return page.read(connection, ALL, Link::of, kind.text(),
                    last.map(link -> link.person().subject()).orElse(""), page.wanted());
        }));
    }

    /** Returns the links of an account: at most one for each kind of provider. */
    public List<Link> of(UUID account) {
        return database.rows(OF_ACCOUNT, Link::of, account);
    }

    /** Returns a person who is linked or waits. */
    public Optional<Link> find(ProviderKind kind, String subject) {
        return database.autocommit(connection -> Link.find(connection, kind, subject));
    }

    /**
     * Returns the account for which a person probably waits: one without a link that has the name, or else the
     * address. An address that the owner of the account has entered does not count.
     */
    public Optional<String> suggestAccount(Link link) {
        return database.autocommit(connection -> ProviderAccounts.suggestAccount(connection, link));
    }

    /** Lets a person whom an administrator has looked up wait for a link. Throws FORBIDDEN if it is turned off. */
    public void add(ProviderKind kind, Person person) {
        database.run(connection -> Follower
                .of(connection, ProviderRow.lockActive(connection, kind, person.issuer()), null).store(person));
    }

    /**
     * Links a waiting person to an existing account, or to a new one if {@code name} is empty. The existing account
     * loses its password, so that the provider decides from now on; with OpenID Connect, that of the actor keeps it.
     * The tokens of an ordinary account never administer. Throws NOT_FOUND, MALFORMED, and NAME_TAKEN if the person
     * or the account has a link.
     */
    public void link(ProviderKind kind, String subject, Optional<String> name, Audit.Actor actor) {
        database.run(connection -> {
            ProviderRow provider = ProviderRow.lock(connection, kind);
            Link waiting = find(connection, kind, subject);
            if (waiting.account().isPresent()) {
                throw NAME_TAKEN.because("this person is linked to '" + waiting.account().get() + "'; unlink first");
            }
            Follower follower = Follower.of(connection, provider, actor.client());
            Link link = name.isEmpty() ? follower.createAccount(waiting.person())
                    : follower.setAccount(waiting.person(), Optional.of(takeOver(connection, provider, name.get(),
                            actor)), Optional.of(actor.name()));
            provider.recordChange(connection, actor, "link-account", link.account().orElseThrow() + " " + subject);
            follower.follow(link);
        });
    }

    private static UUID takeOver(Connection connection, ProviderRow provider, String name, Audit.Actor actor)
            throws SQLException {
        Account account = Accounts.lock(connection, name);
        if (account.isGroup()) {
            throw MALFORMED.because("a person cannot be linked to a group");
        }
        if (Sql.rows(connection, OF_ACCOUNT, Link::of, account.id()).stream()
                .anyMatch(link -> link.kind() == provider.kind())) {
            throw NAME_TAKEN.because("'" + account.name() + "' is linked to another person; unlink it first");
        }
        Sql.run(connection, DELETE_FORMER, provider.kind().text(), account.id(), provider.issuer());
        if (!actor.account().equals(Optional.of(account.id()))) {
            Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
            ExternalSignIn.endOtherSignIns(connection, account.id());
        } else if (provider.kind() == ProviderKind.LDAP) {
            LdapAccounts.removeOwnPassword(connection, actor);
        }
        if (!account.isAdministrator()) {
            Sql.run(connection, LIMIT_TOKENS, account.id());
        }
        return account.id();
    }

    /**
     * Removes a link, and ends the sessions that came through it. The account keeps its files, groups and rights, and
     * the person waits for another link. A person who is waiting already is removed from the list. Throws NOT_FOUND,
     * and WOULD_LOCK_OUT if the actor depends on this link to sign in.
     */
    public void unlink(ProviderKind kind, String subject, Audit.Actor actor) {
        database.run(connection -> {
            ProviderRow provider = ProviderRow.lock(connection, kind);
            Link link = find(connection, kind, subject);
            Audit.recordSuccess(connection, actor, "unlink-account",
                    kind.text() + " " + link.account().orElse("none") + " " + subject);
            if (link.account().isEmpty()) {
                Sql.run(connection, DELETE, kind.text(), provider.issuer(), subject);
                return;
            }
            UUID account = Accounts.lock(connection, link.account().get()).id();
            if (actor.account().equals(Optional.of(account))) {
                provider.requireOtherWayFor(connection, actor, "unlinking your own account");
            }
            Follower.of(connection, provider, null)
                    .setAccount(link.person(), Optional.empty(), Optional.of(actor.name()));
            Sql.run(connection, END_SESSIONS, kind.text(), account);
            Pauses.resume(connection);
        });
    }

    private static Link find(Connection connection, ProviderKind kind, String subject) throws SQLException {
        return Link.find(connection, kind, Person.isText(subject, Person.MAX_TEXT) ? subject : "")
                .orElseThrow(() -> NOT_FOUND.because("the provider has named no such person; the person must try to "
                        + "sign in once"));
    }
}
