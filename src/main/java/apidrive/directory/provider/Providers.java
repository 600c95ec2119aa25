package apidrive.directory.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Exposures;
import apidrive.directory.account.ExternalSignIn;
import apidrive.directory.account.PriorityTransaction;
import apidrive.directory.origin.Origins;
import apidrive.directory.secret.MasterKey;

/** Stores the settings of the identity providers. Thread-safe. */
public final class Providers {
    private static final String FIND = "SELECT * FROM directory.provider WHERE kind = ?";
    private static final String FIND_ACTIVE = FIND + " AND NOT is_suspended";
    private static final String SAVE = """
            INSERT INTO directory.provider (kind, name, issuer, settings, secret, required_group, administrator_group,
                                            creates_groups, group_prefix, server)
            VALUES (?, ?, ?, ?::jsonb, ?, ?, ?, ?, ?, ?)
                ON CONFLICT (kind) DO UPDATE
               SET name = excluded.name, issuer = excluded.issuer, settings = excluded.settings,
                   secret = excluded.secret, required_group = excluded.required_group,
                   administrator_group = excluded.administrator_group, creates_groups = excluded.creates_groups,
                   group_prefix = excluded.group_prefix, server = excluded.server, is_suspended = false,
                   is_only_way_in = provider.is_only_way_in AND NOT provider.is_suspended""";
    private static final String SET_SERVER_SPONSORS = """
            UPDATE directory.provider
               SET server_sponsors = ARRAY(SELECT unnest(sponsor.sponsors || sponsor.name)
                                             FROM directory.account AS sponsor WHERE account = ?::uuid),
                   server_since = now()
             WHERE kind = ?""";
    private static final String DELETE = "DELETE FROM directory.provider WHERE kind = ?";

    private final Database database;
    private final MasterKey masterKey;

    public Providers(Database database, MasterKey masterKey) {
        this.database = database;
        this.masterKey = masterKey;
    }

    /** Returns the settings, also if a reset has suspended them. */
    public Optional<Provider> find(ProviderKind kind) {
        return database.first(FIND, this::provider, kind.text());
    }

    /** See {@link ExternalSignIn#now}. */
    public Instant now() {
        return database.autocommit(ExternalSignIn::now);
    }

    /** Returns the provider if people can sign in through it. */
    public Optional<Provider> findActive(ProviderKind kind) {
        return database.first(FIND_ACTIVE, this::provider, kind.text());
    }

    /**
     * Creates or replaces the provider of this kind, and ends its suspension. The actor must have a session. Throws
     * WOULD_LOCK_OUT for another issuer or required group, if people depend on the provider to sign in.
     */
    public void save(Provider provider, Audit.Actor actor) {
        GroupRules groups = provider.groups();
        PriorityTransaction.ofAdministrator(database).run(connection -> {
            Optional<UUID> sponsor = Origins.lockAccount(connection, actor);
            Optional<ProviderRow> old = ProviderRow.find(connection, provider.kind());
            if (old.isPresent() && !old.get().issuer().equals(provider.issuer())) {
                old.get().requireOtherWayFor(connection, actor, "another issuer");
            }
            if (old.isPresent() && !old.get().groups().required().equals(groups.required())) {
                old.get().requireOtherWaysOpen(connection, "another required group");
            }
            boolean isNewServer = old.isEmpty() || !old.get().server().equals(provider.server());
            if (isNewServer && old.isPresent()) {
                Exposures.endOfServer(connection, old.get().id(), actor);
            }
            Sql.run(connection, SAVE, provider.kind().text(), provider.name(), provider.issuer(),
                    json(provider.settings()), provider.secret().map(masterKey::encrypt).orElse(null),
                    groups.required().orElse(null), groups.administrators().orElse(null), groups.createsGroups(),
                    groups.prefix(), provider.server());
            if (isNewServer) {
                Sql.run(connection, SET_SERVER_SPONSORS, sponsor.orElse(null), provider.kind().text());
            }
            ProviderRow.lock(connection, provider.kind(), actor).recordChange(connection, actor, "set-provider",
                    provider.issuer() + " " + json(groups.addTo(new Document())) + " " + json(provider.settings()));
        });
    }

    /**
     * Deletes a provider with its links and sessions. Accounts and groups stay. Throws NOT_FOUND, and WOULD_LOCK_OUT
     * if the actor depends on the provider to sign in.
     */
    public void delete(ProviderKind kind, Audit.Actor actor) {
        PriorityTransaction.ofAdministrator(database).run(connection -> {
            ProviderRow row = ProviderRow.lock(connection, kind, actor);
            row.requireOtherWayFor(connection, actor, "removing the provider");
            Audit.recordSuccess(connection, actor, "delete-provider", kind.text() + " " + row.issuer());
            Exposures.endOfServer(connection, row.id(), actor);
            Sql.run(connection, DELETE, kind.text());
            Pauses.resume(connection);
        });
    }

    private static String json(Document document) {
        return new String(Format.JSON.write(document), UTF_8);
    }

    private Provider provider(ResultSet row) throws SQLException {
        return new Provider(ProviderKind.parse(row.getString("kind")), row.getString("name"), row.getString("issuer"),
                Format.JSON.readDocument(row.getString("settings").getBytes(UTF_8)),
                Optional.ofNullable(row.getString("secret")).flatMap(masterKey::decrypt), ProviderRow.groups(row));
    }
}
