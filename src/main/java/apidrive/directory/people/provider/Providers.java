package apidrive.directory.people.provider;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;

/** Stores the settings of the identity providers. Thread-safe. */
public final class Providers {
    private static final String FIND = "SELECT * FROM directory.provider WHERE kind = ?";
    private static final String FIND_ACTIVE = FIND + " AND NOT is_off";
    private static final String SAVE = """
            INSERT INTO directory.provider (kind, name, issuer, settings, secret, creates_groups, group_prefix, server)
            VALUES (?, ?, ?, ?::jsonb, ?, ?, ?, ?)
                ON CONFLICT (kind) DO UPDATE
               SET name = excluded.name, issuer = excluded.issuer, settings = excluded.settings,
                   secret = excluded.secret, creates_groups = excluded.creates_groups,
                   group_prefix = excluded.group_prefix, server = excluded.server, is_off = false,
                   is_only_way_in = provider.is_only_way_in AND NOT provider.is_off""";
    private static final String TURN_OFF = "UPDATE directory.provider SET is_off = true WHERE kind = ?";
    private static final String END_SESSIONS = "DELETE FROM directory.session WHERE provider = ?";
    private static final String DELETE = "DELETE FROM directory.provider WHERE kind = ?";

    private final Database database;
    private final MasterKey masterKey;

    public Providers(Database database, MasterKey masterKey) {
        this.database = database;
        this.masterKey = masterKey;
    }

    /** Returns the settings, also if the provider is turned off. */
    public Optional<Provider> find(ProviderKind kind) {
        return database.first(FIND, this::provider, kind.text());
    }

    /** Returns the provider if people can sign in through it. */
    public Optional<Provider> findActive(ProviderKind kind) {
        return database.first(FIND_ACTIVE, this::provider, kind.text());
    }

    /**
     * Creates or replaces the provider of this kind, and turns it on. The actor must have a session. Throws
     * WOULD_LOCK_OUT for another issuer or required group, if people depend on the provider to sign in.
     */
    public void save(Provider provider, Audit.Actor actor) {
        GroupRules groups = provider.groups();
        database.run(connection -> {
            Optional<ProviderRow> old = ProviderRow.find(connection, provider.kind());
            if (old.isPresent() && !old.get().issuer().equals(provider.issuer())) {
                old.get().requireOtherWayFor(connection, actor, "another issuer");
            }
            if (old.isPresent() && !old.get().groups().required().map(Group::name)
                    .equals(groups.required().map(Group::name))) {
                old.get().requireOtherWaysOpen(connection, "another required group");
            }
            Sql.run(connection, SAVE, provider.kind().text(), provider.name(), provider.issuer(),
                    Format.toJson(provider.settings()), provider.secret().map(masterKey::encrypt).orElse(null),
                    groups.createsGroups(), groups.prefix(), provider.server());
            ProviderRow saved = ProviderRow.lock(connection, provider.kind());
            saved.storeGroups(connection, groups);
            saved.recordChange(connection, actor, "set-provider",
                    provider.issuer() + " " + Format.toJson(groups.addTo(new Document())) + " "
                            + Format.toJson(provider.settings()));
        });
    }

    /**
     * Deletes a provider with its links and sessions. Accounts and groups stay. Throws NOT_FOUND, and WOULD_LOCK_OUT
     * if the actor depends on the provider to sign in.
     */
    public void delete(ProviderKind kind, Audit.Actor actor) {
        database.run(connection -> {
            ProviderRow row = ProviderRow.lock(connection, kind);
            row.requireOtherWayFor(connection, actor, "removing the provider");
            Audit.recordSuccess(connection, actor, "delete-provider", kind.text() + " " + row.issuer());
            Sql.run(connection, DELETE, kind.text());
            Pauses.resume(connection);
        });
    }

    /**
     * Ends the sessions of a provider, and refuses its sign-ins until it is saved again. Its links stay. Throws like
     * {@link #delete}.
     */
    public void turnOff(ProviderKind kind, Audit.Actor actor) {
        database.run(connection -> {
            ProviderRow.lock(connection, kind).requireOtherWayFor(connection, actor, "turning the provider off");
            Audit.recordSuccess(connection, actor, "change-provider", kind.text() + " off");
            Sql.run(connection, TURN_OFF, kind.text());
            Sql.run(connection, END_SESSIONS, kind.text());
        });
    }

    private Provider provider(ResultSet row) throws SQLException {
        return new Provider(ProviderKind.parse(row.getString("kind")), row.getString("name"), row.getString("issuer"),
                Format.parseJson(row.getString("settings")),
                Optional.ofNullable(row.getString("secret")).flatMap(masterKey::decrypt), ProviderRow.groups(row));
    }
}
