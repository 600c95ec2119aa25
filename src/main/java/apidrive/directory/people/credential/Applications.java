package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.account.Accounts;

/** The registered OAuth 2.0 clients. Lookups ignore clients whose owner is disabled. Thread-safe. */
public final class Applications {
    private static final int MAX_PER_ACCOUNT = 20;

    private static final String SELECT = """
            SELECT id, account.name, application.name, hash, redirect_uris
            FROM directory.application JOIN directory.account ON account = owner
            WHERE NOT is_disabled
            """;
    private static final String BY_ID = SELECT + "AND id = ?";
    private static final String OF_OWNER = SELECT + "AND owner = ? ORDER BY application.name, id";
    private static final String INSERT = """
            INSERT INTO directory.application (id, owner, name, hash, redirect_uris) VALUES (?, ?, ?, ?, ?)""";
    private static final String UPDATE = """
            UPDATE directory.application SET name = ?, redirect_uris = ?
             WHERE id = ? AND (name <> ? OR redirect_uris <> ?::text[])""";
    private static final String DELETE = "DELETE FROM directory.application WHERE id = ?";

    private final Database database;

    public Applications(Database database) {
        this.database = database;
    }

    /** Returns the application; empty if there is none, or the text is not an id. */
    public Optional<Application> find(String clientId) {
        return Optional.of(clientId).filter(text -> text.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"))
                .flatMap(id -> database.first(BY_ID, Applications::application, UUID.fromString(id)));
    }

    /** Returns the applications that an account registered, sorted by name. */
    public List<Application> of(UUID owner) {
        return database.rows(OF_OWNER, Applications::application, owner);
    }

    /** Registers an application. Throws FORBIDDEN if its owner has too many, and NO_FREE_SLOT. */
    public void create(Application application, Audit.Actor actor) {
        database.autocommit(DirectoryRoom::read).requireNotFull();
        database.run(connection -> {
            UUID owner = Accounts.lock(connection, application.owner()).id();
            if (Sql.rows(connection, OF_OWNER, _ -> true, owner).size() >= MAX_PER_ACCOUNT) {
                throw FORBIDDEN.because("you have " + MAX_PER_ACCOUNT + " applications; delete some")
                        .withReason("too-many", MAX_PER_ACCOUNT);
            }
            Audit.recordSuccess(connection, actor, "create-application", application.name());
            Sql.run(connection, INSERT, application.id(), owner, application.name(),
                    application.hash().orElse(null), application.redirectUris().toArray(String[]::new));
            Origins.record(connection, Origins.Target.of(OriginKind.APPLICATION, application.id()), actor);
        });
    }

    /** Saves the name and the redirect URIs. Throws NO_FREE_SLOT. */
    public void update(Application application, Audit.Actor actor) {
        database.autocommit(DirectoryRoom::read).requireNotFull();
        String[] uris = application.redirectUris().toArray(String[]::new);
        database.run(connection -> {
            String name = application.name();
            if (Sql.run(connection, UPDATE, name, uris, application.id(), name, uris) > 0) {
                Audit.recordSuccess(connection, actor, "change-application", name);
                Origins.record(connection, Origins.Target.of(OriginKind.APPLICATION, application.id()), actor);
            }
        });
    }

    /** Deletes an application and all its grants. The name is for the audit log. */
    public void delete(UUID id, String name, Audit.Actor actor) {
        database.run(connection -> {
            Audit.recordSuccess(connection, actor, "delete-application", name);
            Sql.run(connection, DELETE, id);
        });
    }

    private static Application application(ResultSet row) throws SQLException {
        return new Application(row.getObject(1, UUID.class), row.getString(2), row.getString(3),
                Optional.ofNullable(row.getString(4)), List.of((String[]) row.getArray(5).getArray()));
    }
}
