package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;

/** Reads what a sync app shows of its user, with one statement that counts nothing. Thread-safe. */
public record Profiles(Database database) {
    private static final String FIND = """
            SELECT display_name, email, quota, directory.used_bytes(space, account) AS used,
                   ARRAY(SELECT (SELECT name FROM directory.account WHERE account = group_id) AS name
                           FROM directory.membership WHERE member = account ORDER BY name) AS groups
              FROM directory.account JOIN directory.space USING (account)
             WHERE account = ?""";

    /**
     * A person and their own space.
     *
     * @param quota in bytes; empty if there is no limit
     * @param used  the bytes that count against the quota, also without one
     */
    public record Profile(String displayName, Optional<String> email, List<String> groups, Optional<Long> quota,
            long used) {
    }

    /** Returns the caller's profile. A limited credential learns only the name. Throws NOT_FOUND. */
    public Profile of(Caller caller) {
        if (caller.limit().isLimited()) {
            return new Profile(caller.name(), Optional.empty(), List.of(), Optional.empty(), 0);
        }
        return database.first(FIND, row -> new Profile(row.getString("display_name"),
                        Optional.ofNullable(row.getString("email")), Sql.list(row, "groups", String.class),
                        Optional.ofNullable(row.getObject("quota", Long.class)), row.getLong("used")),
                caller.account().orElseThrow()).orElseThrow(() -> NOT_FOUND.because("this account no longer exists"));
    }
}
