package apidrive.directory.features.mount;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.common.name.FileName;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;

/**
 * Chooses names for mounts. A name is free if nothing in the folder has it, in any case of letters, or had it within
 * the history: an app that still has the old folder would upload its waiting files to the new one.
 */
final class MountNames {
    /** The desktop app ignores a longer name. */
    private static final int MAX_BYTES = 254;
    /** Phones upload their pictures there without asking, so no colleague's share gets these names. */
    private static final Set<String> CAMERA_FOLDERS = Set.of("photos", "instantupload");

    /** The last column is the id of a mount, and 0 for an entry. */
    private static final String TAKEN = """
            WITH given AS (SELECT ?::integer AS space, ?::bigint AS folder, ?::bigint AS top)
            SELECT key, 0 FROM given JOIN directory.entry USING (space) WHERE parent = folder
             UNION ALL
            SELECT key, 0 FROM given JOIN directory.place USING (space) WHERE parent = folder
             UNION ALL
            SELECT name, id FROM given JOIN directory.mount USING (space) WHERE COALESCE(parent, top) = folder""";

    /**
     * The name that a mount would like to have.
     *
     * @param mount      the mount whose present name counts as free; empty for a new one
     * @param firstMarks what to add to it if it is taken, before numbers are tried; the empty text leaves it as it is
     */
    record Wish(Optional<Long> mount, String name, boolean isFolder, List<String> firstMarks) {
        static Wish of(Mount mount) {
            return new Wish(Optional.of(mount.id()), mount.name(), mount.key().endsWith("/"), List.of(""));
        }

        /** A group gets its display name, and a share the name of its file or folder. */
        static Wish ofNew(MountTarget target) {
            String owner = forAllComputers(target.owner());
            String name = target.key().map(key -> FileName.withSafeStart(key.replace("/", "")))
                    .filter(key -> !key.isEmpty()).orElse(owner);
            if (target.kind() != MountTarget.Kind.SHARE) {
                return new Wish(Optional.empty(), name, true, List.of("", " (group)"));
            }
            String from = " (from " + FileName.withEnd(owner, "", MAX_BYTES / 2) + ")";
            return new Wish(Optional.empty(), name, target.isFolder(),
                    CAMERA_FOLDERS.contains(LowerCase.of(name)) ? List.of(from) : List.of("", from));
        }

        private String marked(String mark) {
            return isFolder ? FileName.withEnd(name, mark, MAX_BYTES) : FileName.marked(name, mark, MAX_BYTES);
        }
    }

    private MountNames() {
    }

    /** Returns a free name in a folder for each wish, in order. */
    static List<String> choose(Connection connection, MountSpace space, long folder, List<Wish> wishes)
            throws SQLException {
        Set<String> starts = wishes.stream().map(wish -> start(wish.name())).collect(Collectors.toSet());
        Set<Long> ids = wishes.stream().flatMap(wish -> wish.mount().stream()).collect(Collectors.toSet());
        Set<String> taken = new HashSet<>();
        Sql.eachInBatches(connection, TAKEN, row -> {
            String name = row.getString(1).replace("/", "");
            if (starts.contains(start(name)) && !ids.contains(row.getLong(2))) {
                taken.add(LowerCase.of(name));
            }
        }, space.number(), folder, space.top());
        List<String> names = new ArrayList<>();
        Map<String, Integer> lastNumbers = new HashMap<>();
        for (Wish wish : wishes) {
            Iterator<String> marks = wish.firstMarks().iterator();
            String name;
            do {
                name = wish.marked(marks.hasNext() ? marks.next()
                        : " (" + lastNumbers.merge(start(wish.name()), 2, (last, first) -> last + 1) + ")");
            } while (!taken.add(LowerCase.of(name)));
            names.add(name);
        }
        return names;
    }

    /** Returns a start of a name that all its marked forms have too. Of a large folder, few names begin that way. */
    private static String start(String name) {
        return LowerCase.of(FileName.withEnd(name.split("[ .]", 2)[0], "", MAX_BYTES / 4));
    }

    /** Replaces what Windows does not allow in a name, and what would hide a folder on other systems. */
    private static String forAllComputers(String displayName) {
        String name = displayName.replaceAll("[/\\\\:*?\"<>|\\p{Cntrl}]", "-")
                .replaceAll("^[.\\s\\uFEFF]+|[.\\s]+$", "");
        return name.isEmpty() ? "-" : name;
    }
}
