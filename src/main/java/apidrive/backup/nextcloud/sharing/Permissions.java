package apidrive.backup.nextcloud.sharing;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;

/** Nextcloud's bits for rights, and what they amount to in the drive. */
final class Permissions {
    static final int READ = 1;
    static final int CHANGE = 2;
    static final int ADD = 4;
    static final int DELETE = 8;
    static final int SHARE = 16;
    static final int ALL = 31;

    private Permissions() {
    }

    static boolean has(int bits, int needed) {
        return (bits & needed) == needed;
    }

    /** Returns the highest role that gives no more than these bits. */
    static Optional<GroupRole> role(int bits) {
        return has(bits, ALL) ? Optional.of(GroupRole.EDITOR)
                : Optional.of(GroupRole.VIEWER).filter(_ -> has(bits, READ));
    }

    /** Returns the names of the rights of a share. That of a file neither adds nor deletes. */
    static List<String> rights(int bits, boolean isFolder) {
        int given = isFolder ? bits : bits & (READ | CHANGE);
        return Map.of(Right.READ, READ, Right.CHANGE, CHANGE, Right.ADD, ADD, Right.DELETE, DELETE).entrySet().stream()
                .filter(right -> has(given, right.getValue())).map(right -> right.getKey().text()).sorted().toList();
    }
}
