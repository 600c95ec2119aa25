package apidrive.directory.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Origins;

/**
 * A provider whose row the transaction has locked. All changes of its settings, links and groups take this lock, so
 * they run one at a time, and none passes a suspension. Sign-ins and jobs lock their account first, as a reset does:
 * its owner can keep it locked, and must not hold up the sign-ins of others.
 */
record ProviderRow(UUID id, ProviderKind kind, String issuer, String server, GroupRules groups, boolean isSuspended) {
    private static final String LOCK = "SELECT * FROM directory.provider WHERE kind = ? FOR NO KEY UPDATE";
    private static final String ADD_SPONSOR = """
            UPDATE directory.provider
               SET sponsors = ARRAY(SELECT DISTINCT unnest(provider.sponsors || sponsor.sponsors || sponsor.name))
              FROM directory.account AS sponsor WHERE id = ? AND account = ?::uuid""";
    private static final String IS_NEEDED = """
            SELECT FROM directory.session WHERE id = ?::uuid AND provider = ?
               AND NOT EXISTS (SELECT FROM directory.credential WHERE account = session.account AND kind = 'password')
               AND NOT EXISTS (SELECT FROM directory.provider_link
                                WHERE account = session.account AND kind <> session.provider)""";
    private static final String IS_ONLY_WAY_IN = "SELECT FROM directory.provider WHERE id = ? AND is_only_way_in";

    static Optional<ProviderRow> find(Connection connection, ProviderKind kind) throws SQLException {
        return Sql.first(connection, LOCK, row -> new ProviderRow(row.getObject("id", UUID.class), kind,
                row.getString("issuer"), row.getString("server"), groups(row), row.getBoolean("is_suspended")),
                kind.text());
    }

    /** Locks a provider for an administrator's change, after the account as a reset does. Throws NOT_FOUND. */
    static ProviderRow lock(Connection connection, ProviderKind kind, Audit.Actor actor) throws SQLException {
        Origins.lockAccount(connection, actor);
        return find(connection, kind).orElseThrow(() -> NOT_FOUND.because("this provider is not set up"));
    }

    /** Locks the provider that has named a person. Throws FORBIDDEN if it is gone, replaced or suspended by now. */
    static ProviderRow lockActive(Connection connection, ProviderKind kind, String issuer) throws SQLException {
        return find(connection, kind).filter(row -> !row.isSuspended && row.issuer.equals(issuer))
                .orElseThrow(ProviderRow::changed);
    }

    /**
     * Locks a person's account, with its spaces if the groups have changed, and then the provider whose server has
     * just named the person. Throws FORBIDDEN if that is suspended, or has another server by now.
     */
    static ProviderRow lockActive(Connection connection, Provider asked, Person person) throws SQLException {
        Optional<Link> link = Link.find(connection, asked.kind(), person.subject());
        if (link.flatMap(Link::account).isPresent()) {
            lockAccount(connection, link.get(), asked.groups(), person.groups());
        }
        return Optional.of(lockActive(connection, asked.kind(), person.issuer()))
                .filter(row -> row.server.equals(asked.server())).orElseThrow(ProviderRow::changed);
    }

    private static void lockAccount(Connection connection, Link link, GroupRules rules, Set<String> groups)
            throws SQLException {
        String name = link.account().orElseThrow();
        if (link.isDemotedBy(connection, rules, groups)) {
            Accounts.freezeAndLock(connection, name);
        } else if (link.person().groups().equals(groups)) {
            Accounts.lock(connection, name);
        } else {
            Accounts.lockForRevocation(connection, name);
        }
    }

    private static RuntimeException changed() {
        return FORBIDDEN.because("single sign-on has just been changed or turned off");
    }

    static GroupRules groups(ResultSet row) throws SQLException {
        return new GroupRules(Optional.ofNullable(row.getString("required_group")),
                Optional.ofNullable(row.getString("administrator_group")), row.getBoolean("creates_groups"),
                row.getString("group_prefix"));
    }

    /** Audits a change that could give access, and makes a reset of the actor's account suspend the provider. */
    void recordChange(Connection connection, Audit.Actor actor, String action, String subject) throws SQLException {
        addSponsor(connection, Origins.record(connection, Origins.Target.of(OriginKind.PROVIDER, id), actor));
        Audit.recordSuccess(connection, actor, action, kind.text() + " " + subject);
    }

    /** Makes a reset of this locked account suspend the provider. Its origin, and so its review, stay. */
    void addSponsor(Connection connection, Optional<UUID> account) throws SQLException {
        Sql.run(connection, ADD_SPONSOR, id, account.orElse(null));
    }

    /** Throws WOULD_LOCK_OUT while providers are the only way in. {@code change} begins the message. */
    void requireOtherWaysOpen(Connection connection, String change) throws SQLException {
        if (!isSuspended && Sql.exists(connection, IS_ONLY_WAY_IN, id)) {
            throw WOULD_LOCK_OUT.because(change + " could lock everybody out; first turn off \"the only way in\"");
        }
    }

    /** Throws WOULD_LOCK_OUT if the actor can sign in only through this provider. */
    void requireOtherWayFor(Connection connection, Audit.Actor actor, String change) throws SQLException {
        requireOtherWaysOpen(connection, change);
        if (Sql.exists(connection, IS_NEEDED, actor.session().orElse(null), kind.text())) {
            throw WOULD_LOCK_OUT.because(change + " would lock you out, because your account has no password; sign in "
                    + "as an administrator with a password, or with the admin link");
        }
    }
}
