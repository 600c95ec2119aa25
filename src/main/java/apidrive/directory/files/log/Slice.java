package apidrive.directory.files.log;

import java.util.List;
import java.util.Optional;

/**
 * What one step of a search in the log has found. No index serves every filter, so a step examines a limited number of
 * rows. It may find nothing, and still have a next step.
 *
 * @param next the cursor of the next step; empty at the end of the log
 */
public record Slice<T>(List<T> items, Optional<String> next) {
    static final int MAX_EXAMINED = 50_000;  // rows: a fraction of a second
}
