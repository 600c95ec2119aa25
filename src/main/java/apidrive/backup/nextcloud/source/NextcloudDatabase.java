package apidrive.backup.nextcloud.source;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/**
 * Opens connections to Nextcloud's database, on which the server refuses every change. MariaDB and MySQL need a driver
 * from the operator, because the licences of theirs do not let it be a part of this program.
 *
 * @param setUp the statements that begin each session
 */
record NextcloudDatabase(Driver driver, String url, Properties login, List<String> setUp) {
    /** A host, with a port or a socket after a colon; or only a socket. JDBC reaches a local server by TCP. */
    private static final Pattern HOST = Pattern.compile("(\\[.+]|[^:/]*)(?::(\\d+))?.*");

    /** Throws a {@link CommandFailure} for another kind of database, and if a driver is missing. */
    static NextcloudDatabase of(NextcloudConfig config, Optional<Path> driverFile) throws IOException {
        String type = config.require("dbtype");
        if (!type.equals("pgsql") && !type.equals("mysql")) {
            throw new CommandFailure(ExitCode.USAGE, "this Nextcloud has a database of the type " + type + ". Convert "
                    + "it to PostgreSQL or MariaDB first, with: occ db:convert-type --all-apps");
        }
        Properties login = new Properties();
        login.setProperty("user", config.require("dbuser"));
        login.setProperty("password", config.text("dbpassword").orElse(""));
        String address = address(config) + "/" + config.require("dbname");
        if (type.equals("pgsql")) {
            return new NextcloudDatabase(new org.postgresql.Driver(), "jdbc:postgresql://" + address, login,
                    List.of("SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY"));
        }
        Driver driver = load(driverFile);
        String scheme = driver.getClass().getName().startsWith("org.mariadb.") ? "mariadb" : "mysql";
        return new NextcloudDatabase(driver, "jdbc:" + scheme + "://" + address + "?tinyInt1isBit=false", login,
                List.of("SET SESSION TRANSACTION READ ONLY", "SET SESSION sql_mode = 'ANSI_QUOTES'"));
    }

    Connection connect() throws SQLException {
        Connection connection = driver.connect(url, login);
        try (Statement statement = connection.createStatement()) {
            for (String sql : setUp) {
                statement.execute(sql);
            }
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Has no password. */
    @Override
    public String toString() {
        return url;
    }

    private static String address(NextcloudConfig config) {
        Matcher host = HOST.matcher(config.text("dbhost").orElse(""));
        host.find();
        Optional<String> port = Optional.ofNullable(host.group(2)).or(() -> config.text("dbport"));
        return (host.group(1).isEmpty() ? "localhost" : host.group(1)) + port.map(number -> ":" + number).orElse("");
    }

    /** The class loader stays open until the program ends. */
    private static Driver load(Optional<Path> file) throws IOException {
        if (file.isPresent()) {
            URL[] jar = {file.get().toUri().toURL()};
            for (Driver driver : ServiceLoader.load(Driver.class,
                    new URLClassLoader(jar, ClassLoader.getPlatformClassLoader()))) {
                return driver;
            }
        }
        throw new CommandFailure(ExitCode.USAGE, "MariaDB and MySQL need the JAR file of a JDBC driver. On Debian and "
                + "Ubuntu, install libmariadb-java, and add --driver /usr/share/java/mariadb-java-client.jar");
    }
}
