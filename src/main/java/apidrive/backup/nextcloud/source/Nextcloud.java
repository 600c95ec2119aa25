package apidrive.backup.nextcloud.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.sql.Sql;
import apidrive.directory.base.secret.Argon2Hash;

/**
 * An installed Nextcloud, which is only read: its settings, its database and its data folder. Methods throw a
 * {@link CommandFailure} if the database fails. For one thread.
 *
 * <p>Statements must run on PostgreSQL and MariaDB. They write the prefix of tables as {@code oc_}, and reserved words
 * in double quotes. Each is a transaction of its own, so that a run of days does not hold up the database's clean-up.
 */
public final class Nextcloud implements AutoCloseable {
    private static final String ARGON2ID = "3|";
    private static final String DEFAULT_PREFIX = "oc_";
    private static final int CHECK_SECONDS = 10;
    private static final String APP_SETTING = "SELECT configvalue FROM oc_appconfig WHERE appid = ? AND configkey = ?";

    private final NextcloudConfig config;
    private final Path dataFolder;
    private final NextcloudDatabase database;
    private final String prefix;
    private final Set<String> tables = new HashSet<>();
    private Connection connection;

    /** Opens the Nextcloud that is installed in {@code folder}. {@code driver} is a JAR file for MariaDB or MySQL. */
    public Nextcloud(Path folder, Optional<Path> driver, Map<String, String> environment) throws IOException {
        config = new NextcloudConfig(folder, environment);
        dataFolder = findDataFolder(folder);
        database = NextcloudDatabase.of(config, driver);
        prefix = config.get("dbtableprefix").map(Object::toString).orElse(DEFAULT_PREFIX);
        try (ResultSet all = connection().getMetaData().getTables(connection.getCatalog(), null, "%", null)) {
            while (all.next()) {
                tables.add(all.getString("TABLE_NAME"));
            }
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    public NextcloudConfig config() {
        return config;
    }

    /** The id by which the drive remembers what it has from this Nextcloud. */
    public String instance() {
        return config.require("instanceid");
    }

    public boolean isInMaintenance() {
        return config().text("maintenance").filter("true"::equals).isPresent();
    }

    /** Returns a stored hash of a password without Nextcloud's prefix, if the drive can check it. */
    public static Optional<String> argon2id(String stored) {
        return Optional.ofNullable(stored).filter(hash -> hash.startsWith(ARGON2ID))
                .map(hash -> hash.substring(ARGON2ID.length())).filter(Argon2Hash::isSupported);
    }

    public Path dataFolder() {
        return dataFolder;
    }

    /** Whether a table such as {@code oc_group_folders} exists. An app's tables stay when it is disabled. */
    public boolean hasTable(String name) {
        return tables.contains(withPrefix(name));
    }

    /** Whether a result has a column that only some versions of Nextcloud have. */
    public static boolean hasColumn(ResultSet row, String column) throws SQLException {
        for (int number = row.getMetaData().getColumnCount(); number > 0; number--) {
            if (row.getMetaData().getColumnLabel(number).equals(column)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a setting of an app, such as {@code enabled} of {@code groupfolders}. */
    public Optional<String> appSetting(String app, String key) {
        return rows(APP_SETTING, row -> Optional.ofNullable(row.getString(1)), app, key).stream()
                .flatMap(Optional::stream).findFirst();
    }

    public <T> List<T> rows(String sql, Sql.Reader<T> reader, Object... values) {
        List<T> rows = new ArrayList<>();
        each(sql, row -> rows.add(reader.read(row)), values);
        return rows;
    }

    /** Hands each row to {@code visitor}. The whole result is in memory meanwhile. */
    public void each(String sql, Sql.Visitor visitor, Object... values) {
        try {
            Sql.each(connection(), withPrefix(sql), visitor, values);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException _) {
            // nothing was written
        }
    }

    /** Connects again if the server has ended a connection that was idle while files were copied. */
    private Connection connection() throws SQLException {
        if (connection == null || !connection.isValid(CHECK_SECONDS)) {
            connection = database.connect();
        }
        return connection;
    }

    private String withPrefix(String sql) {
        return sql.replaceAll("\\b" + DEFAULT_PREFIX, Matcher.quoteReplacement(prefix));
    }

    /** Seen from outside a container, the configured path does not exist, and the data are in the default place. */
    private Path findDataFolder(Path folder) {
        Path usual = folder.resolve("data");
        Path configured = config.text("datadirectory").map(Path::of).orElse(usual);
        Path found = Files.exists(configured) ? configured : usual;
        if (!Files.isDirectory(found) || !Files.isReadable(found)) {
            throw new CommandFailure(ExitCode.USAGE, "cannot read Nextcloud's data folder " + configured + ". Run "
                    + "this as the user of its web server, or name the folder in the variable NC_datadirectory.");
        }
        return found;
    }

    private CommandFailure failure(SQLException e) {
        return new CommandFailure(ExitCode.FAILED, "cannot read Nextcloud's database " + database + ": "
                + e.getMessage() + (connection == null ? " If it has another address here, set NC_dbhost." : ""));
    }
}
