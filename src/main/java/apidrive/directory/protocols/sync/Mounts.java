package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.log.FolderTotal;
import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;

/** The spaces and shares of one person, as they were at one moment. Not thread-safe. */
final class Mounts {
    /** Twice what one space can give to one person. Later shares are left out, so they cannot displace any. */
    static final int MAX_SHARES = 10_000;
    private static final int MAX_NAMES = 5;  // that one mount tries
    private static final String FIND = "SELECT * FROM directory.find_mounts(?::uuid, ?::uuid, ?::uuid, ?)";
    private static final String TAKEN = """
            SELECT wanted FROM unnest(?::text[]) AS wanted
             WHERE (SELECT true FROM directory.entry
                     WHERE space = (SELECT space FROM directory.space WHERE name = ?) AND parent = ?
                       AND key IN (wanted, wanted || '/') LIMIT 1)""";

    private final Database database;
    private final List<Mount> all = new ArrayList<>();
    private final Set<String> spacesBehind = new HashSet<>();
    private final Supplier<Map<String, Mount>> byName = Suppliers.memoize(this::chooseNames);

    /** Throws UNAUTHENTICATED if the caller's access has just ended: an empty tree would delete its files. */
    Mounts(Database database, Caller caller) {
        this.database = database;
        database.autocommit(connection -> {
            all.clear();
            Sql.each(connection, FIND, this::add, caller.account().orElseThrow(), caller.credential().orElse(null),
                    caller.session().orElse(null), MAX_SHARES);
            return null;
        });
        if (all.isEmpty()) {
            throw UNAUTHENTICATED.because("your access has ended; sign in again");
        }
    }

    /** Returns the mounts with totals that include all changes that were committed before this call. */
    static Mounts current(Database database, Caller caller) {
        Mounts first = new Mounts(database, caller);
        if (first.spacesBehind.isEmpty()) {
            return first;
        }
        boolean isCurrent = first.catchUp();
        Mounts second = new Mounts(database, caller);
        if (isCurrent) {
            second.spacesBehind.clear();  // what has changed since then may be missing
        } else {
            second.spacesBehind.addAll(first.spacesBehind);
        }
        return second;
    }

    /** False if the totals may lack changes that were committed before {@link #current} was called. */
    boolean isCurrent() {
        return spacesBehind.isEmpty();
    }

    Mount own() {
        return all.stream().filter(mount -> mount.kind() == Mount.Kind.OWN).findFirst().orElseThrow();
    }

    /** Returns the groups and shares that an app can read, by their names at the top of the tree. */
    Map<String, Mount> byName() {
        return byName.get();
    }

    /** Returns the total of the whole tree. Its tag also changes when a mount comes, goes or changes its kind. */
    FolderTotal total() {
        Hasher tag = Hashing.sha256().newHasher();
        long bytes = 0;
        long files = 0;
        for (Mount mount : all) {
            if (!mount.isEncrypted()) {
                tag.putLong(mount.entry()).putLong(mount.total().tag()).putInt(mount.kind().ordinal());
                bytes += mount.total().bytes();
                files += mount.total().files();
            }
        }
        return new FolderTotal(bytes, files, tag.hash().asLong()).withNewTagUnless(isCurrent());
    }

    /** Folds the spaces that are behind, the person's own and its groups first. Returns whether all are current. */
    private boolean catchUp() {
        List<String> own = all.stream().filter(mount -> mount.kind() != Mount.Kind.SHARE).map(Mount::space)
                .filter(spacesBehind::contains).toList();
        List<String> foreign = spacesBehind.stream().filter(space -> !own.contains(space)).toList();
        return own.stream().allMatch(space -> Fold.catchUp(database, space)) && Fold.catchUpBriefly(database, foreign);
    }

    private void add(ResultSet row) throws SQLException {
        Mount mount = new Mount(Mount.Kind.valueOf(UpperCase.of(row.getString("kind"))),
                row.getString("space_name"), row.getLong("entry"), row.getString("key"),
                row.getBoolean("is_whole_space"), Instants.instant(row, "created_at"), row.getBoolean("is_encrypted"),
                FolderTotal.of(row));
        all.add(mount);
        if (row.getBoolean("is_behind") && !mount.isEncrypted()) {
            spacesBehind.add(mount.space());
        }
    }

    /**
     * An own file or folder keeps its name. Of mounts that want the same name, none gets it: if it passed from one to
     * another, an app would send its new files to the wrong one. Names that differ only in case clash on Windows and
     * macOS. A mount whose names are all taken is left out.
     */
    private Map<String, Mount> chooseNames() {
        Map<String, Mount> named = new LinkedHashMap<>();
        Multiset<HashCode> wanted = HashMultiset.create();
        List<Mount> waiting = all.stream().filter(mount -> mount.kind() != Mount.Kind.OWN && !mount.isEncrypted())
                .toList();
        for (int attempt = 0; attempt < MAX_NAMES && !waiting.isEmpty(); attempt++) {
            List<String> names = new ArrayList<>();
            for (Mount mount : waiting) {
                names.add(mount.name(attempt));
            }
            names.forEach(name -> wanted.add(hashWithoutCase(name)));
            Set<String> own = takenByOwnFiles(names);
            List<Mount> clashing = new ArrayList<>();
            for (int index = 0; index < names.size(); index++) {
                Mount mount = waiting.get(index);
                String name = names.get(index);
                if (!own.contains(name) && wanted.count(hashWithoutCase(name)) == 1) {
                    named.put(name, mount);
                } else {
                    clashing.add(mount);
                }
            }
            waiting = clashing;
        }
        return named;
    }

    /** Takes less memory than the name. */
    private static HashCode hashWithoutCase(String name) {
        return Hashing.sha256().hashUnencodedChars(LowerCase.of(name));
    }

    private Set<String> takenByOwnFiles(List<String> names) {
        return Set.copyOf(database.autocommit(connection -> Sql.rows(connection, TAKEN, row -> row.getString(1),
                connection.createArrayOf("text", names.toArray()), own().space(), own().entry())));
    }
}
