package apidrive.directory.features.search;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.PathDetails;

/** Fills one page with the candidates that the caller may see at this moment. Not thread-safe. */
final class Results {
    /** Without pg_trgm, a sequential scan is the fastest way through the names. */
    private static final String ALLOW_SCANS = "SELECT set_config('enable_seqscan', ?::text, true)";

    private final Query query;
    private final Caller caller;
    private final PageBuilder<Match> page;
    private final Predicate<ChunkId> isBlocked;
    private Cursor position;

    Results(Query query, Caller caller, Cursor after, int limit, Predicate<ChunkId> isBlocked) {
        this.query = query;
        this.caller = caller;
        this.position = after;
        this.isBlocked = isBlocked;
        this.page = new PageBuilder<>(PageLimit.ofAnswer(limit), Match::textBytes);
    }

    /** Adds matches until the page is full or there are no more. After a failure, a second call goes on. */
    Page<Match> fill(Connection connection, Scope scope) throws SQLException {
        if (position.field() == Query.Field.NAMES && query.fields().contains(Query.Field.NAMES)) {
            Sql.first(connection, ALLOW_SCANS, row -> row, true);
            addAll(connection, new NameSource(connection, query, scope), position);
        }
        Scope withText = scope.withText();
        boolean wantsContents = query.fields().contains(Query.Field.CONTENTS) && query.terms().hasWords();
        if (wantsContents && !withText.places().isEmpty()) {
            Sql.first(connection, ALLOW_SCANS, row -> row, false);
            addAll(connection, new TextSource(connection, query, withText, isBlocked),
                    position.field() == Query.Field.CONTENTS ? position : Cursor.first(Query.Field.CONTENTS));
        }
        return page.page();
    }

    List<Match> matches() {
        return page.page().items();
    }

    /** The position at which the next page begins. */
    Cursor position() {
        return position;
    }

    private void addAll(Connection connection, Source source, Cursor first) throws SQLException {
        Optional<Cursor> next = Optional.of(first);
        while (next.isPresent() && !page.isComplete()) {
            Source.Batch batch = source.after(next.get(), page.wanted());
            List<Source.Candidate> all = batch.candidates();
            for (int from = 0; from < all.size() && !page.isComplete(); from += PathDetails.BATCH) {
                add(connection, source, all.subList(from, Math.min(from + PathDetails.BATCH, all.size())));
            }
            next = batch.next();
        }
    }

    private void add(Connection connection, Source source, List<Source.Candidate> candidates) throws SQLException {
        Map<EntryId, PathDetails> visible = new HashMap<>();
        List<Long> ids = candidates.stream().map(candidate -> candidate.id().entry()).toList();
        for (PathDetails details : PathDetails.findByIds(connection, ids, caller)) {
            visible.put(new EntryId(details.state().found().space(), details.state().found().last()), details);
        }
        for (Source.Candidate candidate : candidates) {
            if (visible.containsKey(candidate.id())) {
                Optional<Match> match = source.confirm(visible.get(candidate.id()));
                if (match.isPresent() && !page.add(match.get())) {
                    return;
                }
                position = candidate.after();
            }
        }
    }
}
