package apidrive.directory.features.search;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import apidrive.directory.base.path.EntryId;
import apidrive.directory.files.lookup.PathDetails;

/**
 * Proposes the entries whose names have all terms. Whole words come first, then beginnings of words, then the rest;
 * among equals, the shortest name. A query without words gets the latest files first.
 */
record NameSource(Connection connection, Query query, Scope scope) implements Source {
    /** OFFSET keeps the area's condition out of the scan, which could otherwise not run in parallel. */
    private static final String BEST = """
            SELECT space, entry, score
              FROM (SELECT space, entry, parent, ? AS score FROM directory.search_name
                     WHERE space = ANY (?) AND ? AND ? OFFSET 0) AS named
             WHERE (score, entry) < (?, ?) AND ?
             ORDER BY score DESC, entry DESC LIMIT ?""";
    /** A step is worth more than the length of any name. */
    private static final String ADD_WORD =
            "? + CASE WHEN words LIKE ? THEN 20000 WHEN words LIKE ? THEN 10000 ELSE 0 END";
    /** Never null, so that it can be negated. */
    private static final String IS_LIKE = "name LIKE ? OR other_name IS NOT NULL AND other_name LIKE ?";
    private static final int SPARE = 50;  // candidates that may prove outdated without costing a second scan
    private static final Comparator<Candidate> BEST_FIRST = Comparator.comparing(Candidate::after,
            Comparator.comparingLong(Cursor::score).thenComparingLong(Cursor::entry).reversed());

    /** The condition that a row of {@code search_name} fits a pattern of each term. LIKE ALL would use no index. */
    static Fragment nameIsLike(List<List<String>> terms) {
        return Fragment.all(terms.stream().map(patterns -> Fragment.of("(?)", patterns.stream()
                .map(pattern -> Fragment.of(IS_LIKE, pattern, pattern))
                .reduce((left, right) -> Fragment.of("? OR ?", left, right)).orElseThrow())));
    }

    @Override
    public Batch after(Cursor cursor, int wanted) throws SQLException {
        int limit = wanted + SPARE;
        List<Candidate> all = new ArrayList<>();
        for (Area area : scope.areas()) {
            all.addAll(Fragment.of(BEST, score(), area.spaces(), query.filter().condition(),
                    nameIsLike(query.terms().likeAllTerms()), cursor.score(), cursor.entry(), area.condition(), limit)
                    .rows(connection, NameSource::candidate));
        }
        List<Candidate> best = all.stream().distinct().sorted(BEST_FIRST).limit(limit).toList();
        return new Batch(best, best.size() == limit ? Optional.of(best.get(limit - 1).after()) : Optional.empty());
    }

    @Override
    public Optional<Match> confirm(PathDetails found) {
        return Optional.of(Match.of(found, Optional.empty()));
    }

    private Fragment score() {
        Fragment score = Fragment.of(query.terms().hasWords() ? "-octet_length(name)" : "modified");
        for (String words : query.terms().words()) {
            score = Fragment.of(ADD_WORD, score, "%" + words + "%", "%" + words.stripTrailing() + "%");
        }
        return score;
    }

    private static Candidate candidate(ResultSet row) throws SQLException {
        return new Candidate(new EntryId(row.getInt(1), row.getLong(2)),
                new Cursor(Query.Field.NAMES, row.getLong(3), row.getLong(2), 0));
    }
}
