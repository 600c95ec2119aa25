package apidrive.app.postgres;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

import apidrive.common.config.SecretFile;

/** The passwords of an embedded PostgreSQL, in a file of its folder. Methods throw {@link UncheckedIOException}. */
public final class Passwords {
    public static final String SUPERUSER = "postgres";
    /** The role with which standbys clone, stream and watch the primary. */
    public static final String REPLICATION = "apidrive_replication";
    /** The roles that own the tables and run the node. */
    public static final String OWNER = "apidrive_owner";
    public static final String RUNNER = "apidrive";
    private static final int BYTES = 24;

    private final Path file;
    private final Properties passwords = new Properties();

    private Passwords(Path folder) {
        this.file = folder.resolve("database.passwords");
    }

    /** Reads the file, or creates it with random passwords. */
    static Passwords load(Path folder) {
        Passwords all = new Passwords(folder);
        if (!Files.exists(all.file)) {
            all.generate(List.of(SUPERUSER, OWNER, RUNNER));
            all.save();
        }
        try (Reader reader = Files.newBufferedReader(all.file)) {
            all.passwords.load(reader);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        Passwords next = new Passwords(folder);
        if (!Files.exists(next.file) || !load(folder).all().equals(byRole)) {
            next.passwords.putAll(byRole);
            next.save();
        }
    }

    /** Chooses new passwords, without saving them. */
    void generate(List<String> roles) {
        for (String role : roles) {
            byte[] random = new byte[BYTES];
            new SecureRandom().nextBytes(random);
            passwords.setProperty(role, HexFormat.of().formatHex(random));
        }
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
}
