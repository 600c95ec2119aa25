package apidrive.directory.files.content;

import java.util.List;

import apidrive.common.sql.Database;
import apidrive.directory.files.version.FileVersion;

/** Finds the sizes of a file's parts, which a reader needs to verify the file's composite hash. */
public final class PartSizes {
    /** After a move between spaces, each of them has the same rows. */
    private static final String FIND = """
            SELECT size FROM directory.part
             WHERE (space, content) = (SELECT space, content FROM directory.content WHERE content = ? LIMIT 1)
             ORDER BY number""";

    private PartSizes() {
    }

    /** Returns the bytes of each part in order; none if the version was not uploaded in parts. */
    public static List<Long> of(Database database, FileVersion version) {
        return version.object().digests().composite().isEmpty() ? List.of()
                : database.rows(FIND, row -> row.getLong(1), version.content());
    }
}
