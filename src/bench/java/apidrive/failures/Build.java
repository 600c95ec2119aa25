package apidrive.failures;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** A WAR of this version or an earlier one. */
record Build(Path war) {
    private static final Pattern OWN_CLASSES = Pattern.compile("WEB-INF/lib/apidrive-[^/]*\\.jar");
    private static final Pattern MIGRATION = Pattern.compile("db-migrations/node/[BV][^/]*");

    /** Whether both builds have the same migrations. A node refuses a database with a newer schema. */
    boolean hasSameSchemaAs(Build other) throws IOException {
        return migrations().equals(other.migrations());
    }

    private Set<String> migrations() throws IOException {
        try (ZipFile files = new ZipFile(war.toFile())) {
            ZipEntry own = files.stream().filter(entry -> OWN_CLASSES.matcher(entry.getName()).matches()).findFirst()
                    .orElseThrow(() -> new IOException(war + " has no classes of its own"));
            Set<String> names = new TreeSet<>();
            try (ZipInputStream classes = new ZipInputStream(files.getInputStream(own))) {
                for (ZipEntry entry = classes.getNextEntry(); entry != null; entry = classes.getNextEntry()) {
                    if (MIGRATION.matcher(entry.getName()).matches()) {
                        names.add(entry.getName());
                    }
                }
            }
            return names;
        }
    }
}
