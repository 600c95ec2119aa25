package apidrive.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;

/** The migrations of a build that does not exist yet. */
public final class LaterBuild {
    private LaterBuild() {
    }

    /** Returns the migrations of this build and one more, version 999, which it writes into {@code folder}. */
    public static Migrations with(Schema schema, Path folder, String name, String sql) {
        try {
            Files.writeString(folder.resolve("V999__" + name + ".sql"), sql);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Migrations(schema, List.of(Migrations.of(schema).locations().get(0), "filesystem:" + folder));
    }
}
