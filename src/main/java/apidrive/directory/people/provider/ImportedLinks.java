package apidrive.directory.people.provider;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;

/** Links imported people and groups to a provider by their ids, before the provider has named them. */
public final class ImportedLinks {
    private static final String HASHED = "encode(sha256(convert_to(%s, 'UTF8')), 'hex')";
    private static final String FIND_UNHASHED = """
            SELECT subject FROM directory.provider_link
             WHERE kind = ? AND issuer = ? AND hash_prefix IS NULL AND %s = ?"""
            .formatted(HASHED.formatted("? || subject"));
    /** A person whom an administrator has unlinked stays so. */
    private static final String LINK = """
            INSERT INTO directory.provider_link AS link (kind, issuer, subject, name, hash_prefix, account, groups)
            SELECT kind, issuer, id, id, prefix, person, '{}'
              FROM (SELECT ?::text, ?::text, ?::text, ?::text, ?::uuid) AS given (kind, issuer, id, prefix, person)
             WHERE NOT EXISTS (SELECT FROM directory.provider_link WHERE account = person AND kind = given.kind)
                ON CONFLICT (kind, issuer, subject) DO UPDATE SET account = excluded.account
             WHERE link.account IS NULL AND link.linked_by IS NULL""";
    /** The provider takes away only the memberships that it has given. */
    private static final String HAND_OVER = """
            UPDATE directory.provider_link AS link SET memberships = ARRAY(
                       SELECT unnest(memberships) UNION
                       SELECT group_id FROM directory.provider_group WHERE kind = link.kind AND group_id = ANY (?))
             WHERE kind = ? AND issuer = ? AND subject = ? AND account = ?""";
    private static final String LEARN = """
            UPDATE directory.provider_link AS link SET subject = id, name = id, hash_prefix = NULL
              FROM (SELECT ?::text) AS given (id)
             WHERE kind = ? AND issuer = ? AND hash_prefix IS NOT NULL AND subject = %s AND NOT EXISTS (
                   SELECT FROM directory.provider_link WHERE (kind, issuer, subject) = (link.kind, link.issuer, id))"""
            .formatted(HASHED.formatted("hash_prefix || id"));

    /**
     * The id of a person or group at a provider.
     *
     * @param hashPrefix if present, {@code id} is only the SHA-256 of this text and the real id
     */
    public record Subject(ProviderKind kind, String id, Optional<String> hashPrefix) {
    }

    private ImportedLinks() {
    }

    /**
     * Links a locked account, and lets the provider decide about its memberships in those {@code groups} that follow
     * the provider. Returns false if the person or the account has another link, or if an administrator has removed
     * this one. Throws NOT_FOUND if the provider is not set up.
     */
    public static boolean link(Connection connection, Account account, Subject subject, List<UUID> groups,
            Audit.Actor actor) throws SQLException {
        ProviderRow provider = ProviderRow.lock(connection, subject.kind());
        String kind = subject.kind().text();
        Optional<String> known = subject.hashPrefix().isEmpty() ? Optional.empty() : Sql.first(connection,
                FIND_UNHASHED, row -> row.getString(1), kind, provider.issuer(), subject.hashPrefix().get(),
                subject.id());
        String id = known.orElse(subject.id());
        if (Sql.run(connection, LINK, kind, provider.issuer(), id, subject.hashPrefix().orElse(null),
                account.id()) > 0) {
            Pauses.restart(connection, account.id());
            provider.recordChange(connection, actor, "link-account", account.name() + " " + id);
        }
        return Sql.run(connection, HAND_OVER, Sql.array(connection, "uuid", groups, group -> group), kind,
                provider.issuer(), id, account.id()) > 0;
    }

    /**
     * Makes a group follow the provider's group with this id and name. Returns false if that one is ignored, or mapped
     * to another group. Throws NOT_FOUND if the provider is not set up.
     */
    public static boolean map(Connection connection, Account group, Subject subject, String name, Audit.Actor actor)
            throws SQLException {
        ProviderRow provider = ProviderRow.lock(connection, subject.kind());
        Mappings mappings = new Mappings(connection, subject.kind());
        List<Group> source = List.of(new Group(subject.id(), name));
        if (!mappings.undecided(source).isEmpty() && mappings.haveRoom()) {
            mappings.add(source.getFirst(), group.id());
            provider.recordChange(connection, actor, "map-group", name + " to " + group.name());
        }
        return mappings.targets(source).contains(group.id());
    }

    /** Stores the real subject of a person who is signing in, if the link has only its hash. */
    static void learnSubject(Database database, ProviderKind kind, Person person) {
        database.update(LEARN, person.subject(), kind.text(), person.issuer());
    }
}
