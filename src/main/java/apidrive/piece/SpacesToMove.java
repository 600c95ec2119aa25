package apidrive.piece;

import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

import apidrive.directory.features.store.ObjectStoreSums;
import com.google.common.collect.Sets;

/**
 * Finds the spaces that need a {@link SpaceMove}. The object store concerns all spaces, and scanning them for ever
 * would be too much work. So each call compares the sums of the next few spaces, and only those with files in the
 * wrong place are scanned. For one thread.
 */
final class SpacesToMove {
    private final PieceTables tables;
    private final NavigableSet<Integer> misplaced = new TreeSet<>();
    private int after;

    SpacesToMove(PieceTables tables) {
        this.tables = tables;
    }

    Set<Integer> next() {
        if (tables.stores().objectStore().isPresent()) {
            compareNextPage();
        } else {
            misplaced.clear();
        }
        return Sets.union(misplaced, Set.copyOf(tables.policies().spaces()));
    }

    private void compareNextPage() {
        List<ObjectStoreSums.OfSpace> page = tables.sums().after(after);
        boolean isLast = page.size() < ObjectStoreSums.PAGE;
        int last = isLast ? Integer.MAX_VALUE : page.getLast().space();
        misplaced.subSet(after, false, last, true).clear();
        page.stream().filter(space -> space.storedBytes() != space.wantedBytes())
                .forEach(space -> misplaced.add(space.space()));
        after = isLast ? 0 : last;
    }
}
