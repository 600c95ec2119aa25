package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.text.Keyword;
import apidrive.directory.base.path.FilePath;

/**
 * What a rewind would change.
 *
 * @param earlierPath the path that the folder had; empty if it did not exist
 * @param counts      the number of files and folders with each effect that occurs
 * @param items       the first of them for each effect, in the order of their paths
 */
public record Preview(Optional<FilePath> earlierPath, Map<Effect, Long> counts, List<Item> items) {
    private static final int MAX_SORTED = 500;  // items of each effect in the heap, with paths of up to 4 KB
    private static final Comparator<Item> BY_PATH = Comparator.comparing(Item::path).thenComparingLong(Item::id);

    /** Takes turns among the effects, so that the limit in bytes leaves some items of each. */
    private static final String ITEMS = Comparison.WITH_DIFFERENCE + """
            , item AS (
                SELECT effect, COALESCE(to_path, now_path) AS path, now_path, entry
                  FROM difference, LATERAL (VALUES
                       ('restore', to_path IS NOT NULL AND COALESCE(NOT is_live, is_folder)),
                       ('move', is_live AND step IN ('place', 'leave')),
                       ('revert', is_reverted),
                       ('trash', is_live AND step = 'trash'),
                       ('lost', path IS NOT NULL AND NOT is_folder AND version IS NULL),
                       ('older', is_older),
                       ('shared', is_shared AND (is_reverted OR NOT is_live OR to_parent <> now_parent)))
                       AS possible (effect, applies)
                 WHERE applies AND to_key <> '')
            SELECT * FROM (SELECT effect, path, now_path, count(*) OVER (PARTITION BY effect),
                                  row_number() OVER (PARTITION BY effect ORDER BY path COLLATE "C") AS rank, entry
                             FROM item WHERE effect = COALESCE(?::text, effect) AND path COLLATE "C" > ?) AS ranked
             WHERE rank <= ?
             UNION ALL
            SELECT obstacle, NULL, NULL, 0, 0, 0 FROM (%s) AS obstacles
             ORDER BY rank""".formatted(Comparison.OBSTACLES);

    /** What happens to a file or folder. One may have several effects. */
    public enum Effect implements Keyword {
        /** It comes back from the trash. */
        RESTORE,
        /** It gets its earlier name or folder back, with everything in it. */
        MOVE,
        /** The file gets its earlier content back, as a new version. */
        REVERT,
        /** It is new, and goes to the trash with the new things in it. */
        TRASH,
        /** The content of the file cannot come back, because the history has no version from then or before. */
        LOST,
        /** The file gets an older version, because the history no longer has the one from then. */
        OLDER,
        /** It, or its content, returns to where a share or link applies. */
        SHARED,
        /** In an undo: another actor has changed it since, or has taken its name, and that change stays. */
        KEPT;

        /** Reads {@link #text()}. Throws MALFORMED. */
        public static Effect of(String text) {
            return Keyword.find(values(), text)
                    .orElseThrow(() -> MALFORMED.because("the effects are " + Stream.of(values()).map(Effect::text)
                            .collect(Collectors.joining(", "))));
        }
    }

    /**
     * One effect on one file or folder. The paths are relative to the space; that of a folder ends in a slash.
     *
     * @param id   the number of the entry; negative for a folder that an undo creates
     * @param path after the rewind; for {@link Effect#TRASH}, before it
     * @param from for {@link Effect#MOVE}, the present path
     */
    public record Item(Effect effect, long id, String path, Optional<String> from) {
    }

    /**
     * Which items a preview counts and lists.
     *
     * @param after only those whose path sorts after this one
     * @param limit the most items for each effect
     */
    public record Query(Optional<Effect> only, String after, int limit) {
    }

    static Preview of(Comparison comparison, Query query) throws SQLException {
        FileName.requireCharacters(query.after());
        Past past = comparison.past();
        Map<Effect, Long> counts = new EnumMap<>(Effect.class);
        PageBuilder<Item> items = newPage(query);
        items.read(past.connection(), ITEMS, row -> {
            if (row.getLong(5) == 0) {
                throw Comparison.refusal(row.getString(1));
            }
            Effect effect = Effect.of(row.getString(1));
            counts.put(effect, row.getLong(4));
            return new Item(effect, row.getLong(6), row.getString(2),
                    Optional.ofNullable(effect == Effect.MOVE ? row.getString(3) : null));
        }, comparison.parameters(query.only().map(Effect::text).orElse(null), query.after(), query.limit()));
        Optional<Long> earlier = comparison.earlier();
        return new Preview(earlier.isEmpty() ? Optional.empty() : past.pathOf(earlier.get()), counts,
                items.page().items());
    }

    /** Counts items that come in any order, and lists the first of them as {@link #ITEMS} does. */
    static Preview of(FilePath folder, Stream<Item> all, Query query) {
        Map<Effect, Long> counts = new EnumMap<>(Effect.class);
        Map<Effect, TreeSet<Item>> first = new EnumMap<>(Effect.class);
        all.filter(item -> query.only().orElse(item.effect()) == item.effect())
                .filter(item -> item.path().compareTo(query.after()) > 0).forEach(item -> {
                    counts.merge(item.effect(), 1L, Long::sum);
                    TreeSet<Item> listed = first.computeIfAbsent(item.effect(), _ -> new TreeSet<>(BY_PATH));
                    if (listed.add(item) && listed.size() > Math.min(query.limit(), MAX_SORTED)) {
                        listed.pollLast();
                    }
                });
        PageBuilder<Item> items = newPage(query);
        while (!first.isEmpty() && !items.isComplete()) {
            first.values().forEach(listed -> items.add(listed.pollFirst()));
            first.values().removeIf(TreeSet::isEmpty);
        }
        return new Preview(Optional.of(folder), counts, items.page().items());
    }

    private static PageBuilder<Item> newPage(Query query) {
        return new PageBuilder<>(PageLimit.ofAnswer(Effect.values().length * query.limit()),
                item -> PageLimit.bytes(item.path() + item.from().orElse("")));
    }
}
