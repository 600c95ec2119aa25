package apidrive.postgres.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder with the tables of an embedded server. Its name has PostgreSQL's major version, because no other major
 * version can read it. The name counts even if the file {@code PG_VERSION} in it is lost.
 */
public final class DataFolder {
    /** The major version of the programs in pom.xml. */
    static final int MAJOR = 18;
    private static final String PREFIX = "pgdata-";
    /** Also matches the data that a standby keeps during a clone. */
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,3})(\\.old)?");

    private DataFolder() {
    }

    /** Returns the data folder of the server in {@code folder}. */
    static Path of(Path folder) {
        return folder.resolve(PREFIX + MAJOR);
    }

    /** Whether the server in {@code folder} has any data, even incomplete data or that of another version. */
    static boolean exists(Path folder) {
        return !names(of(folder)).isEmpty() || otherVersions(folder).findAny().isPresent();
    }

    /**
     * Throws {@link IllegalStateException} with a message for the operator if the server in {@code folder} has data of
     * another major version. An empty database beside it would look like the loss of all files.
     */
    public static void requireOwnVersion(Path folder) {
        otherVersions(folder).findFirst().ifPresent(name -> {
            throw new IllegalStateException(folder.resolve(name.group()) + " has data of PostgreSQL " + name.group(1)
                    + ", which this release with PostgreSQL " + MAJOR + " cannot read, and has not changed. Start the "
                    + "release that wrote it. To upgrade, run 'apidrive backup' with the older release, and "
                    + "'apidrive restore-backup' with the newer one and a new folder.");
        });
    }

    /** Throws unless this machine can run a clone of a primary with this major version and {@code LC_CTYPE}. */
    public static void requireClonable(int major, String locale) throws IOException {
        if (major != MAJOR) {
            throw new IOException("this node has PostgreSQL " + MAJOR + ", and cannot be a standby of a primary with "
                    + major + ": run the same release on all full nodes");
        }
        if (!locale.equals(Platform.CURRENT.unicodeLocale())) {
            throw new IOException("this node cannot be a standby of a primary on another operating system");
        }
    }

    private static Stream<Matcher> otherVersions(Path folder) {
        return names(folder).stream().map(NAME::matcher)
                .filter(name -> name.matches() && Integer.parseInt(name.group(1)) != MAJOR);
    }

    private static List<String> names(Path folder) {
        String[] names = folder.toFile().list();
        return names == null ? List.of() : List.of(names);
    }
}
