package apidrive.postgres.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.ReaderRole;

/**
 * A login to the directory's database that can read the views, and no table. The nodes' own role is never used for
 * that: a session can leave a read-only mode, and the tables have the keys of all files.
 *
 * @param address    hosts, ports and database, as in a URL after its two slashes
 * @param parameters those of the JDBC URL as {@code name=value}, without a user
 * @param password   empty for the role of a DBA, whose password the nodes do not know
 */
public record ReaderLogin(String address, List<String> parameters, String role, Optional<String> password) {
    private static final String JDBC = "jdbc:postgresql://";
    /** Returns no row for a missing role. A role that it can become counts, even if it inherits nothing from it. */
    private static final String READS_ONLY_VIEWS = """
            SELECT has_schema_privilege(reader.oid, 'apidrive_view', 'USAGE') AND NOT EXISTS (
                   SELECT FROM pg_roles AS other, pg_class
                    WHERE pg_has_role(reader.oid, other.oid, 'MEMBER') AND relkind IN ('r', 'p', 'v')
                      AND relnamespace::regnamespace::text IN ('apidrive', 'directory', 'apidrive_view')
                      AND (has_any_column_privilege(other.oid, pg_class.oid, 'INSERT, UPDATE')
                           OR has_table_privilege(other.oid, pg_class.oid, 'DELETE, TRUNCATE')
                           OR relnamespace::regnamespace::text <> 'apidrive_view'
                              AND has_any_column_privilege(other.oid, pg_class.oid, 'SELECT')))
              FROM pg_roles AS reader WHERE rolname = ?""";

    /**
     * Returns the login for the node with these settings. Sets up the {@link ReaderRole} of an embedded directory.
     * Throws {@link IllegalStateException} with a message for the operator unless {@code role} can read only views.
     */
    public static ReaderLogin of(NodeConfig config, String role) {
        try (NodeDatabase databases = NodeDatabase.join(config)) {
            DirectoryLocation directory = databases.directory();
            NodeConfig.Jdbc jdbc = directory.pools().address().orElseThrow();
            boolean isOurs = role.equals(ReaderRole.NAME)
                    && (directory.embedded().isPresent() || directory.group().isPresent());
            if (isOurs) {
                directory.embedded().ifPresent(EmbeddedDirectory::createReader);  // in a group, the primary does
                directory.asOwner(owner -> new Database(owner).inTransaction(connection -> {
                    ReaderRole.grantViews(connection);
                    return null;
                }));
            }
            if (!directory.database().first(READS_ONLY_VIEWS, row -> row.getBoolean(1), role).orElse(false)) {
                throw new IllegalStateException("The role " + role + " is missing, cannot read the views, or can do "
                        + "more than that. Create one with ops/postgresql/reader.sql, or name another with --role.");
            }
            String[] url = jdbc.url().substring(JDBC.length()).split("[?&]");
            return new ReaderLogin(url[0],
                    Stream.of(url).skip(1).filter(given -> !given.startsWith("user=")).toList(), role,
                    isOurs ? Optional.of(ReaderRole.password(jdbc.runner().password())) : Optional.empty());
        } catch (SqlFailure failure) {
            throw failure.isOutage()
                    ? new IllegalStateException("The directory does not answer. Are the nodes running?", failure)
                    : failure;
        }
    }

    /** Connects with the {@link #password}, or else with {@code PGPASSWORD} or the file {@code .pgpass}. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(JDBC + address + "?" + String.join("&", parameters), role,
                password.orElse(System.getenv("PGPASSWORD")));
    }

    /**
     * Returns the URL for psql and other users of libpq. They cannot take the one certificate that the JDBC URL of a
     * group accepts, so channel binding (RFC 5929) proves the server instead.
     */
    public String url(boolean showsPassword) {
        String query = parameters.stream()
                .map(given -> password.isPresent() && given.startsWith("sslfactory=") ? "channel_binding=require"
                        : given)
                .filter(given -> given.matches("(sslmode|sslrootcert|channel_binding)=.*|ssl=true"))
                .collect(Collectors.joining("&"));
        return "postgresql://" + role + password.filter(_ -> showsPassword).map(":"::concat).orElse("") + "@"
                + address + (query.isEmpty() ? "" : "?" + query);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return url(false);
    }
}
