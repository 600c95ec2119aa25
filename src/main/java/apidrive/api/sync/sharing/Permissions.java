package apidrive.api.sync.sharing;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;

/** Converts between rights and the bits in which the apps send those of a share. */
final class Permissions {
    static final int READ = 1;
    /** Read, change, add and delete. */
    static final int ALL = 15;
    /** Allows sharing. No share grants it: recipients cannot share further. */
    static final int SHARE = 16;

    private static final Map<Right, Integer> BITS =
            Map.of(Right.SEE, READ, Right.READ, READ, Right.CHANGE, 2, Right.ADD, 4, Right.DELETE, 8);

    private Permissions() {
    }

    static int of(Rights rights) {
        return rights.granted().stream().mapToInt(BITS::get).reduce(0, (some, bit) -> some | bit);
    }

    /**
     * Changes only the rights whose bit differs, because the bits cannot tell seeing from reading. A file gets neither
     * ADD nor DELETE: the apps send the same bits for files and folders, but show only the others for a file.
     */
    static Rights apply(int bits, Rights old, FilePath path) {
        Set<Right> granted = EnumSet.noneOf(Right.class);
        int oldBits = of(old);
        BITS.forEach((right, bit) -> {
            boolean isOffered = path.isFolder() || right != Right.ADD && right != Right.DELETE;
            if ((bits & bit) != 0 && (old.has(right) || (oldBits & bit) == 0 && isOffered)) {
                granted.add(right);
            }
        });
        return new Rights(granted);
    }
}
