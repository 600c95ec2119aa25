package apidrive.directory.files.rewind;

import java.sql.ResultSet;
import java.sql.SQLException;

import apidrive.common.text.UpperCase;

/** A row of {@code rewind_step}. Values that its kind does not use are 0 or null. */
record Step(int number, Kind kind, int depth, long entry, long parent, String key, int version) {
    /**
     * The kinds, in the order in which they run, except for the merged folders of an undo. New entries go first,
     * while they still have their paths for the trash. Folders come back before what they contained.
     */
    enum Kind { LEAVE, TRASH, PLACE, REVERT }

    static Step of(ResultSet row) throws SQLException {
        return new Step(row.getInt("number"), Kind.valueOf(UpperCase.of(row.getString("kind"))),
                row.getInt("depth"), row.getLong("entry"), row.getLong("parent"), row.getString("key"),
                row.getInt("version"));
    }

    /** Whether the two steps can be in one batch, because neither depends on the other. */
    boolean isLike(Step other) {
        return kind == other.kind && depth == other.depth;
    }
}
