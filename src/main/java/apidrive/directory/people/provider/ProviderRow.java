package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.account.Accounts;

/**
 * A provider whose row the transaction has locked. All changes of its settings, links and groups take this lock, so
 * they run one at a time. Sign-ins and jobs lock their account first, so that a busy account does not hold up the
 * sign-ins of others.
 */
record ProviderRow(UUID id, ProviderKind kind, String issuer, String server, GroupRules groups, boolean isOff) {
    private static final String LOCK = "SELECT * FROM directory.provider WHERE kind = ? FOR NO KEY UPDATE";
    private static final String IS_NEEDED = """
            SELECT FROM directory.session WHERE id = ?::uuid AND provider = ?
               AND NOT EXISTS (SELECT FROM directory.credential WHERE account = session.account AND kind = 'password')
               AND NOT EXISTS (SELECT FROM directory.provider_link
                                WHERE account = session.account AND kind <> session.provider)""";
    private static final String SET_GROUPS = """
            UPDATE directory.provider
               SET required_group_id = ?, required_group = ?, administrator_group_id = ?, administrator_group = ?
             WHERE id = ?""";
    private static final String IS_ONLY_WAY_IN = "SELECT FROM directory.provider WHERE id = ? AND is_only_way_in";

    static Optional<ProviderRow> find(Connection connection, ProviderKind kind) throws SQLException {
        return Sql.first(connection, LOCK, row -> new ProviderRow(row.getObject("id", UUID.class), kind,
                row.getString("issuer"), row.getString("server"), groups(row), row.getBoolean("is_off")),
                kind.text());
    }

    /** Locks a provider for an administrator's change. Throws NOT_FOUND. */
    static ProviderRow lock(Connection connection, ProviderKind kind) throws SQLException {
        return find(connection, kind).orElseThrow(() -> NOT_FOUND.because("this provider is not set up"));
    }

    /** Locks the provider that has named a person. Throws FORBIDDEN if it is gone, replaced or turned off by now. */
    static ProviderRow lockActive(Connection connection, ProviderKind kind, String issuer) throws SQLException {
        return find(connection, kind).filter(row -> !row.isOff && row.issuer.equals(issuer))
                .orElseThrow(ProviderRow::changed);
    }

    /**
     * Locks a person's account, and then the provider whose server has just named the person. Throws FORBIDDEN if that
     * is turned off, or has another server by now.
     */
    static ProviderRow lockActive(Connection connection, Provider asked, Person person) throws SQLException {
        Optional<Link> link = Link.find(connection, asked.kind(), person.subject());
        if (link.flatMap(Link::account).isPresent()) {
            Accounts.lock(connection, link.get().account().get());
        }
        return lockActive(connection, asked, person.issuer());
    }

    /** Locks the provider whose server has just answered. Throws FORBIDDEN if it is off, or has another server. */
    static ProviderRow lockActive(Connection connection, Provider asked, String issuer) throws SQLException {
        return Optional.of(lockActive(connection, asked.kind(), issuer))
                .filter(row -> row.server.equals(asked.server())).orElseThrow(ProviderRow::changed);
    }

    private static RuntimeException changed() {
        return FORBIDDEN.because("single sign-on has just been changed or turned off");
    }

    static GroupRules groups(ResultSet row) throws SQLException {
        return new GroupRules(group(row, "required_group"), group(row, "administrator_group"),
                row.getBoolean("creates_groups"), row.getString("group_prefix"));
    }

    private static Optional<Group> group(ResultSet row, String column) throws SQLException {
        Optional<String> id = Optional.ofNullable(row.getString(column + "_id"));
        return Optional.ofNullable(row.getString(column)).map(name -> new Group(id.orElse(name), name));
    }

    /** Stores the required group and that of the administrators. */
    void storeGroups(Connection connection, GroupRules rules) throws SQLException {
        Sql.run(connection, SET_GROUPS, rules.required().map(Group::id).orElse(null),
                rules.required().map(Group::name).orElse(null), rules.administrators().map(Group::id).orElse(null),
                rules.administrators().map(Group::name).orElse(null), id);
    }

    /** Records a change that could give access, for the review and in the audit log. */
    void recordChange(Connection connection, Audit.Actor actor, String action, String subject) throws SQLException {
        Origins.record(connection, Origins.Target.of(OriginKind.PROVIDER, id), actor);
        Audit.recordSuccess(connection, actor, action, kind.text() + " " + subject);
    }

    /** Throws WOULD_LOCK_OUT while providers are the only way in. {@code change} begins the message. */
    void requireOtherWaysOpen(Connection connection, String change) throws SQLException {
        if (!isOff && Sql.exists(connection, IS_ONLY_WAY_IN, id)) {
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
