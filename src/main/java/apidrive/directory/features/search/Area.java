package apidrive.directory.features.search;

import java.util.List;
import java.util.stream.IntStream;

import apidrive.directory.base.path.EntryId;

/**
 * Spaces or folders that one statement searches. It lists their subfolders once, because going up from each match
 * could take a hundred times as long.
 *
 * @param spaces    the numbers of the spaces that it touches
 * @param condition on the columns {@code space}, {@code entry} and {@code parent} of a row in one of these spaces
 */
record Area(int[] spaces, Fragment condition) {
    /** A recursive query: the folders that the first argument selects, and those below them that meet the second. */
    static final String FOLDERS = """
            folder (space, entry) AS (
                %s
                 UNION
                SELECT child.* FROM folder, LATERAL (
                       SELECT space, entry FROM directory.entry
                        WHERE space = folder.space AND parent = folder.entry AND right(key, 1) = '/' AND %s
                        ORDER BY key OFFSET 0) AS child)""";
    /** The planner expects few rows from {@code unnest}, and so always puts them into a hash table. */
    private static final String WITH_SUBFOLDERS = """
            WITH RECURSIVE %s
            SELECT unnest(array_agg(space)), unnest(array_agg(entry)) FROM folder"""
            .formatted(FOLDERS.formatted("?", "true"));
    private static final String TRASH =
            "SELECT space, entry FROM directory.entry WHERE space = ANY (?) AND parent IS NULL AND key = 'trash/'";

    /** Whole spaces, without their trash. */
    static Area ofSpaces(int... spaces) {
        return new Area(spaces,
                Fragment.of("(space, parent) NOT IN (?)", Fragment.of(WITH_SUBFOLDERS, Fragment.of(TRASH, spaces))));
    }

    /** All that is below these entries; with {@code includesTops}, also the entries themselves. */
    static Area below(List<EntryId> tops, boolean includesTops) {
        int[] spaces = tops.stream().mapToInt(EntryId::space).toArray();
        Fragment given = Fragment.of("SELECT * FROM unnest(?::integer[], ?::bigint[])", spaces,
                tops.stream().mapToLong(EntryId::entry).toArray());
        return new Area(IntStream.of(spaces).distinct().toArray(),
                Fragment.of("((space, parent) IN (?) OR ? AND (space, entry) IN (?)) IS TRUE",
                        Fragment.of(WITH_SUBFOLDERS, given), includesTops, given));
    }
}
