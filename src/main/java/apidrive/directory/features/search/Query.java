package apidrive.directory.features.search;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.Set;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.index.words.Terms;

/**
 * What to search for. All its parts must match. The constructor throws MALFORMED if there is nothing to match.
 *
 * @param fields where the terms may be; at least one
 * @param folder the folder below which to search; empty for all that the caller has
 */
public record Query(Terms terms, Set<Field> fields, Optional<FilePath> folder, Filter filter) {
    /** Where terms are looked for. The matches of an earlier field come first. */
    public enum Field {
        NAMES, CONTENTS
    }

    public Query {
        if (terms.isEmpty() && folder.isEmpty() && filter.equals(Filter.NONE)) {
            throw MALFORMED.because("give a text to search for, or a filter");
        }
    }
}
