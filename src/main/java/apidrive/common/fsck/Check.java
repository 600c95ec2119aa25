package apidrive.common.fsck;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.wire.NodeId;

/**
 * Compares data that should agree, one page at a time. A finding may be out of date when it is returned. Thread-safe.
 */
public interface Check {
    /**
     * The result of a page.
     *
     * @param checked     number of items that were checked
     * @param unknown     number of items that could not be checked because servers did not answer
     * @param next        where the next page begins; empty at the end
     * @param unreachable servers that did not answer
     */
    record Page(long checked, long unknown, List<Finding> findings, Optional<String> next, Set<NodeId> unreachable) {
        /** The result of a check that needs no other servers. */
        public Page(long checked, List<Finding> findings, Optional<String> next) {
            this(checked, 0, findings, next, Set.of());
        }
    }

    /**
     * Checks one page. {@code after} is the previous page's {@code next}, or the empty string for the first page.
     * Throws MALFORMED for any other value.
     */
    Page check(String after);
}
