package apidrive.directory.features.search;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import apidrive.common.sql.Sql;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.index.words.Passage;
import apidrive.directory.files.lookup.PathDetails;
import apidrive.directory.files.lookup.PathState;

/**
 * Proposes the documents that have all words. Those in which they are frequent and close together come first.
 *
 * <p>Ranking reads all words of a document, which would take seconds for a word that most documents have. So the
 * newest 500 candidates are ranked and listed, then the next 500, and so on.
 */
record TextSource(Connection connection, Query query, Scope scope, Predicate<ChunkId> isBlocked)
        implements Source {
    private static final int RANKED = 500;
    /** Most passages are near the beginning, and PostgreSQL decompresses only as much as is read. */
    private static final int BEGINNING = 20_000;  // characters
    private static final int ALL = 100_000_000;
    /** The innermost query has no other condition, so that only the index of words can answer it. */
    private static final String NEWEST = """
            SELECT space, entry
              FROM (SELECT * FROM (SELECT space, entry FROM directory.text_file
                                    WHERE words @@ ?::tsquery OFFSET 0) AS anywhere
                     WHERE space = ANY (?) AND entry < ? ORDER BY entry DESC OFFSET 0) AS found
             CROSS JOIN LATERAL (SELECT parent FROM directory.search_name
                                  WHERE space = found.space AND entry = found.entry AND ? LIMIT 1) AS named
             WHERE ? ORDER BY entry DESC LIMIT ?""";
    /** Reads all words of the document, so CASE checks the place first. */
    private static final String THEN_PHRASES = """
            CASE WHEN ? THEN (SELECT words @@ ?::tsquery FROM directory.text_file
                               WHERE space = found.space AND entry = found.entry) END""";
    /** The option 1 divides by the logarithm of the length. */
    private static final String RANK = """
            SELECT * FROM unnest(?::integer[], ?::bigint[]) AS given (space, entry)
             ORDER BY (SELECT ts_rank(words, ?::tsquery, 1) + ts_rank(words, ?::tsquery, 1) FROM directory.text_file
                        WHERE space = given.space AND entry = given.entry) DESC, entry DESC""";
    /** The text of an earlier version is not shown: a share can be newer than that version. */
    private static final String TEXT = """
            SELECT substr(text, 1, ?) FROM directory.text_file
             WHERE space = ? AND entry = ? AND tag = ? AND text IS NOT NULL""";

    @Override
    public Batch after(Cursor cursor, int wanted) throws SQLException {
        List<EntryId> newest = newest(cursor.entry());
        List<EntryId> ranked = Fragment.of(RANK, newest.stream().mapToInt(EntryId::space).toArray(),
                newest.stream().mapToLong(EntryId::entry).toArray(), query.terms().closeWordsQuery(),
                query.terms().anyWordQuery()).rows(connection, TextSource::id);
        List<Candidate> candidates = IntStream.range(cursor.skipped(), ranked.size())
                .mapToObj(index -> new Candidate(ranked.get(index), position(cursor.entry(), index + 1))).toList();
        return new Batch(candidates,
                newest.size() == RANKED ? Optional.of(position(newest.get(RANKED - 1).entry(), 0)) : Optional.empty());
    }

    @Override
    public Optional<Match> confirm(PathDetails found) throws SQLException {
        if (!found.state().found().rights().has(Right.READ) || isBlocked.test(object(found.state()).id())) {
            return Optional.empty();
        }
        String beginning = text(found.state(), BEGINNING);
        boolean isCut = beginning.length() >= BEGINNING;
        String wholeWords = isCut ? beginning.substring(0, beginning.lastIndexOf(' ') + 1) : beginning;
        Optional<Passage> passage = Passage.find(wholeWords, query.terms());
        if (passage.isEmpty() && isCut) {
            passage = Passage.find(text(found.state(), ALL), query.terms());
        }
        return passage.map(shown -> Match.of(found, Optional.of(shown)));
    }

    private List<EntryId> newest(long belowEntry) throws SQLException {
        Fragment isListedByName = query.fields().contains(Query.Field.NAMES)
                ? NameSource.nameIsLike(query.terms().likeAllTerms()) : Fragment.of("false");
        Fragment condition = Fragment.of("? AND ? AND NOT (?)", query.filter().condition(),
                NameSource.nameIsLike(query.terms().likePatternTerms()), isListedByName);
        List<EntryId> all = new ArrayList<>();
        for (Area area : scope.areas()) {
            Fragment fits = query.terms().phrasesQuery()
                    .map(phrases -> Fragment.of(THEN_PHRASES, area.condition(), phrases)).orElse(area.condition());
            all.addAll(Fragment.of(NEWEST, query.terms().allWordsQuery(), area.spaces(), belowEntry, condition,
                    fits, RANKED).rows(connection, TextSource::id));
        }
        return all.stream().distinct().sorted(Comparator.comparingLong(EntryId::entry).reversed()).limit(RANKED)
                .toList();
    }

    /** Returns the first characters of the file's current text; none if the index lacks it. */
    private String text(PathState file, int characters) throws SQLException {
        return Sql.first(connection, TEXT, row -> row.getString(1), characters, file.found().space(),
                file.found().last(), object(file).tag()).orElse("");
    }

    private static StoredObject object(PathState file) {
        return file.current().orElseThrow().version().object();
    }

    private static Cursor position(long belowEntry, int skipped) {
        return new Cursor(Query.Field.CONTENTS, 0, belowEntry, skipped);
    }

    private static EntryId id(ResultSet row) throws SQLException {
        return new EntryId(row.getInt(1), row.getLong(2));
    }
}
