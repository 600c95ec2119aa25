package apidrive.directory.features.mount;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;

/**
 * A mount knows only the number of its target, and several spaces can have that number: a move to another space leaves
 * a copy in the trash, which can be restored. A share of that copy must not take over the mount, or its owner would
 * get the files that the person puts there.
 */
final class Namesakes {
    private static final String OLDEST = """
            SELECT space.name FROM directory.space JOIN directory.account USING (account) WHERE space.name = ANY (?)
             ORDER BY COALESCE((SELECT min(created_at) FROM directory.share
                                 WHERE space = space.space AND entry = ? AND subject = ANY (?)),
                               account.created_at), space
             LIMIT 1""";

    private Namesakes() {
    }

    /**
     * Leaves at most one target for each number. A restricted folder leads only to the top of a space, and no two tops
     * have the same number. Any other mount leads to the oldest share or group. Usually this runs no statement.
     *
     * @param rows has a row for each target of a mount
     */
    static void remove(Connection connection, Caller caller, List<MountRow> rows, List<MountTarget> withoutMount)
            throws SQLException {
        Set<Long> tops = targets(rows, withoutMount).filter(MountTarget::isWholeSpace).map(MountTarget::entry)
                .collect(toSet());
        Predicate<MountRow> isMisled =
                row -> !row.isPersonal() && !row.target().stream().allMatch(MountTarget::isWholeSpace);
        rows.removeIf(isMisled.and(row -> tops.contains(row.id())));

        Map<Long, String> oldest = oldestSpaces(connection, caller, targets(rows, withoutMount));
        Predicate<MountTarget> isLater =
                target -> !oldest.getOrDefault(target.entry(), target.space()).equals(target.space());
        rows.removeIf(row -> row.target().filter(isLater).isPresent());
        withoutMount.removeIf(isLater);
        rows.replaceAll(row -> isMisled.test(row) ? row.withoutTarget() : row);
    }

    /** Returns the space of the oldest target, for each number that several targets have. */
    private static Map<Long, String> oldestSpaces(Connection connection, Caller caller, Stream<MountTarget> targets)
            throws SQLException {
        Map<Long, String> oldest = new HashMap<>();
        for (Map.Entry<Long, Set<String>> spaces : targets
                .collect(groupingBy(MountTarget::entry, mapping(MountTarget::space, toSet()))).entrySet()) {
            if (spaces.getValue().size() > 1) {
                Sql.each(connection, OLDEST, row -> oldest.put(spaces.getKey(), row.getString(1)),
                        connection.createArrayOf("text", spaces.getValue().toArray()), spaces.getKey(),
                        caller.withoutLimit().subjects(connection));
            }
        }
        return oldest;
    }

    private static Stream<MountTarget> targets(List<MountRow> rows, List<MountTarget> withoutMount) {
        return Stream.concat(rows.stream().flatMap(row -> row.target().stream()), withoutMount.stream());
    }
}
