package apidrive.directory.features.search;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.directory.base.path.EntryId;
import apidrive.directory.files.lookup.PathDetails;

/** An index that proposes candidates for one query, within one transaction. */
interface Source {
    /** An entry that may match. {@code after} is the position at which the results go on after it. */
    record Candidate(EntryId id, Cursor after) {
    }

    /** Candidates, the best first. {@code next} is empty if no further ones follow. */
    record Batch(List<Candidate> candidates, Optional<Cursor> next) {
    }

    /** Returns the candidates after a position; {@code wanted} is how many matches the page still needs. */
    Batch after(Cursor cursor, int wanted) throws SQLException;

    /** Returns the match for a candidate that the caller may see; empty if it turns out to be none. */
    Optional<Match> confirm(PathDetails found) throws SQLException;
}
