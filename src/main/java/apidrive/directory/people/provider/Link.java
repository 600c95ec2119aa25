package apidrive.directory.people.provider;

import static java.util.stream.Collectors.toSet;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import com.google.common.collect.Streams;

/**
 * A person of a provider, with the account that is linked to it.
 *
 * @param person   what the provider last said
 * @param account  name of the account; empty while the person waits for an administrator
 * @param linkedBy the administrator who linked, unlinked or deleted the account
 * @param isPaused whether the account's credentials are refused until its next sign-in
 * @param given    what the person's groups have given to the account. A provider takes away nothing else
 */
public record Link(ProviderKind kind, Person person, Optional<String> account, Optional<String> linkedBy,
        Optional<Instant> signedInAt, boolean isPaused, Given given) {
    /** Finds the links of the providers' current issuers. {@link #of} reads its rows. */
    static final String SELECT = """
            SELECT account.name AS account_name, is_paused, link.*
              FROM directory.provider_link AS link JOIN directory.provider USING (kind, issuer)
              LEFT JOIN directory.account USING (account)
            """;
    private static final String OTHER_ADMINISTRATOR =
            "SELECT FROM directory.account WHERE is_administrator AND NOT is_disabled AND name <> ? LIMIT 1";
    private static final String BY_SUBJECT = SELECT + "WHERE kind = ? AND subject = ?";

    /** The ids of groups of the drive, and the rights of an administrator. */
    public record Given(Set<UUID> groups, boolean isAdministrator) {
    }

    static Optional<Link> find(Connection connection, ProviderKind kind, String subject) throws SQLException {
        return Sql.first(connection, BY_SUBJECT, Link::of, kind.text(), subject);
    }

    static Link of(ResultSet row) throws SQLException {
        Person person = new Person(row.getString("issuer"), row.getString("subject"), row.getString("name"),
                Optional.ofNullable(row.getString("display_name")), Optional.ofNullable(row.getString("email")),
                groups(row));
        return new Link(ProviderKind.parse(row.getString("kind")), person,
                Optional.ofNullable(row.getString("account_name")), Optional.ofNullable(row.getString("linked_by")),
                Instants.nullable(row, "signed_in_at"), row.getBoolean("is_paused"),
                new Given(Set.copyOf(Sql.list(row, "memberships", UUID.class)), row.getBoolean("made_administrator")));
    }

    private static Set<Group> groups(ResultSet row) throws SQLException {
        List<String> names = Sql.list(row, "groups", String.class);
        List<String> ids = Sql.list(row, "group_ids", String.class);
        return Streams.zip((ids.isEmpty() ? names : ids).stream(), names.stream(), Group::new).collect(toSet());
    }

    static boolean hasOtherAdministrator(Connection connection, String account) throws SQLException {
        return Sql.exists(connection, OTHER_ADMINISTRATOR, account);
    }
}
