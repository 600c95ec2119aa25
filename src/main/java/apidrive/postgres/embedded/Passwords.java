package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import javax.sql.DataSource;

import apidrive.common.config.SecretFile;
import apidrive.common.os.Fsync;
import apidrive.common.sql.Sql;

/** The passwords of an embedded PostgreSQL, in a file of its folder. Methods throw {@link UncheckedIOException}. */
public final class Passwords {
    public static final String SUPERUSER = "postgres";
    /** The role with which standbys clone, stream and watch the primary. */
    public static final String REPLICATION = "apidrive_replication";
    /** The roles that own the tables and run the node. */
    public static final String OWNER = "apidrive_owner";
    public static final String RUNNER = "apidrive";
    /** The roles that can connect from another machine. */
    public static final List<String> REMOTE_ROLES = List.of(OWNER, RUNNER, REPLICATION);
    static final List<String> ALL_ROLES = List.of(SUPERUSER, OWNER, RUNNER, REPLICATION);
    private static final String FILE = "database.passwords";
    private static final String INVALID_PASSWORD = "28P01";
    private static final int BYTES = 24;

    private final Path file;
    private final Properties passwords = new Properties();

    private Passwords(Path file) {
        this.file = file;
    }

    static boolean existIn(Path folder) {
        return Files.exists(folder.resolve(FILE));
    }

    /** Reads the file, or creates it with random passwords. */
    static Passwords load(Path folder) {
        return load(folder.resolve(FILE), List.of(SUPERUSER, OWNER, RUNNER));
    }

    /**
     * Reads or creates the next passwords of all roles. They are in a second file until {@link #confirm}, so that one
     * of the two opens the server after a crash.
     */
    static Passwords pending(Path folder) {
        return load(folder.resolve(FILE + ".next"), ALL_ROLES);
    }

    /** Returns these passwords, with new ones for the {@link #REMOTE_ROLES}. */
    public static Map<String, String> renewed(Map<String, String> byRole) {
        Map<String, String> next = new HashMap<>(byRole);
        REMOTE_ROLES.forEach(role -> next.put(role, random()));
        return Map.copyOf(next);
    }

    /** Sets the passwords of these roles in a server. ALTER ROLE takes no parameters. */
    public static void apply(Connection superuser, List<String> roles, Map<String, String> byRole)
            throws SQLException {
        for (String role : roles) {
            Sql.run(superuser, "ALTER ROLE " + role + " PASSWORD '" + byRole.get(role).replace("'", "''") + "'");
        }
    }

    /** Whether a server refuses this login because of its password. Throws for any other failure. */
    public static boolean isRefused(DataSource login) throws SQLException {
        try (Connection connection = login.getConnection()) {
            return false;
        } catch (SQLException e) {
            if (INVALID_PASSWORD.equals(e.getSQLState())) {
                return true;
            }
            throw e;
        }
    }

    /** Makes {@linkplain #pending pending} passwords the present ones. */
    void confirm() throws IOException {
        Files.move(file, file.resolveSibling(FILE), StandardCopyOption.ATOMIC_MOVE);
        Fsync.folder(file.getParent());
    }

    /** Returns the password of a role: hexadecimal digits, which need no escaping in SQL. */
    String of(String role) {
        return passwords.getProperty(role);
    }

    /** Returns the passwords by role. */
    Map<String, String> all() {
        return passwords.stringPropertyNames().stream().collect(Collectors.toUnmodifiableMap(role -> role, this::of));
    }

    /** Replaces the file, unless it has these passwords. */
    static void store(Path folder, Map<String, String> byRole) {
        Passwords next = new Passwords(folder.resolve(FILE));
        if (!Files.exists(next.file) || !load(folder).all().equals(byRole)) {
            next.passwords.putAll(byRole);
            next.save();
        }
    }

    /** Chooses new passwords, without saving them. */
    void generate(List<String> roles) {
        roles.forEach(role -> passwords.setProperty(role, random()));
    }

    void save() {
        try {
            StringWriter text = new StringWriter();
            passwords.store(text, "Roles of the embedded PostgreSQL");
            SecretFile.replace(file, text.toString().lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Passwords load(Path file, List<String> roles) {
        Passwords all = new Passwords(file);
        if (!Files.exists(file)) {
            all.generate(roles);
            all.save();
        }
        try (Reader reader = Files.newBufferedReader(file)) {
            all.passwords.load(reader);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a new password of hexadecimal digits. */
    public static String random() {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
