package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountTarget;
import apidrive.directory.features.mount.Mounts;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.dav.Resources;
import com.google.common.base.Suppliers;

/**
 * Translates between the paths of a {@link PersonalTree} and those on the drive. For one request; not thread-safe.
 */
final class TreeLayout {
    /** The name of a folder whose own would break a sync, as beside a file of that name, which S3 allows. */
    private static final Pattern ALIAS = Pattern.compile("(.+) \\(folder (\\d{1,18})\\)", Pattern.DOTALL);
    /**
     * Finds out that a request needs no mounts, of which a person may have thousands: the path begins with an own
     * entry, and no mount is inside an own folder or has that name.
     */
    private static final String IS_PLAIN = """
            SELECT FROM (SELECT ?::text COLLATE "C" AS first) AS given, directory.space
             CROSS JOIN LATERAL (SELECT entry AS top FROM directory.entry
                                  WHERE space = space.space AND parent IS NULL AND key = '/' OFFSET 0) AS own
             WHERE account = ?
               AND (SELECT true FROM directory.entry
                     WHERE space = space.space AND parent = top AND key IN (first, first || '/') LIMIT 1)
               AND NOT EXISTS (SELECT FROM directory.mount
                                WHERE space = space.space AND NOT is_declined
                                  AND (parent IS NOT NULL OR mount.name = first))""";

    /**
     * Where a path of the tree leads.
     *
     * @param mount the mount that the path names; empty for a path below it
     */
    record Place(FilePath path, MountTarget.Kind kind, Optional<Mount> mount) {
    }

    /** A path of the tree at or below a mount. */
    record Inside(Mount mount, MountTarget target, String path) {
    }

    private final Database database;
    private final Resources resources;
    private final Caller caller;
    private final FilePath top;
    private final boolean hasMounts;
    private final Supplier<Map<Long, Long>> listedTags;
    private final Map<String, Place> places = new HashMap<>();
    private MountedFolders mounts;  // null until it is needed

    TreeLayout(Database database, Caller caller, Optional<ListedMounts> listed) {
        this.listedTags = () -> listed.map(ListedMounts::tags).orElse(Map.of());
        this.database = database;
        this.resources = new Resources(database);
        this.caller = caller;
        this.top = caller.limit().path().orElse(FilePath.parse(caller.name(), ""));
        this.hasMounts = caller.limit().folder().isEmpty();
    }

    /** The caller's own space, or the folder that the credential is limited to. */
    FilePath top() {
        return top;
    }

    /** Whether the path is the top of a tree that includes groups and shares. */
    boolean isWholeTree(String path) {
        return path.isEmpty() && hasMounts;
    }

    MountedFolders mounts() {
        return mounts == null ? reload() : mounts;
    }

    /** Reads the mounts again. Throws UNAUTHENTICATED if the caller's access has ended. */
    MountedFolders reload() {
        mounts = new MountedFolders(Mounts.of(database, caller), listedTags);
        return mounts;
    }

    /** Reads the mounts again, as {@link Mounts#current} does. */
    MountedFolders reloadWithCurrentTotals() {
        mounts = new MountedFolders(Mounts.current(database, caller), listedTags);
        return mounts;
    }

    /** Returns all mounts of the tree. */
    List<Mount> allMounts() {
        return hasMounts ? mounts().all() : List.of();
    }

    /** Returns the mounts, unless {@link #place} has found that the paths of this request have none below them. */
    Optional<MountedFolders> mountsIfNeeded() {
        return hasMounts ? Optional.ofNullable(mounts) : Optional.empty();
    }

    /** Returns the path in the tree; empty if it is outside the tree. Checks no rights. */
    Optional<String> pathOf(FilePath path) {
        if (top.contains(path)) {
            return hasMounts && mounts().own().isEncrypted() ? Optional.empty() : Optional.of(below(top, path));
        }
        return find(path).map(Inside::path);
    }

    /** Returns the path in the tree for an earlier path, along which these entries were. Checks no rights. */
    Optional<String> pathOf(FilePath path, List<Long> entries) {
        return top.contains(path) ? pathOf(path) : find(path, () -> entries).map(Inside::path);
    }

    /** Returns where the tree has a path of another space than the own one. Checks no rights. */
    Optional<Inside> find(FilePath path) {
        return find(path, Suppliers.memoize(() ->
                database.autocommit(connection -> PathLookup.find(connection, path, caller).entries())));
    }

    private Optional<Inside> find(FilePath path, Supplier<List<Long>> entries) {
        for (Mount mount : allMounts()) {
            MountTarget target = mount.target().orElseThrow();
            int depth = !target.space().equals(path.space()) ? -1
                    : target.isWholeSpace() ? 0 : entries.get().indexOf(target.entry());
            if (depth >= 0) {
                Optional<String> folder = mount.folder().equals(top) ? Optional.of("") : pathOf(mount.folder());
                return folder.map(above ->
                        new Inside(mount, target, above + mount.key() + below(path.first(depth), path)));
            }
        }
        return Optional.empty();
    }

    /** Returns the key under which the tree lists a child of a folder. */
    static String keyOf(Resource child) {
        String name = FileName.withSafeStart(child.path().name());
        boolean needsAlias = child.isBesideFile() || child.path().isFolder() && !name.equals(child.path().name());
        return needsAlias ? name + " (folder " + child.id() + ")/" : child.path().key();
    }

    /** Throws FILE_NOT_FOUND below a share that has just ended, or that is a file. */
    Place place(String path) {
        return places.computeIfAbsent(path, this::walk);
    }

    private Place walk(String path) {
        List<String> keys = FilePath.parse(top.space(), path).keys();
        if (hasMounts && mounts == null && !keys.isEmpty() && !isPlain(keys.get(0))) {
            reload();
        }
        Place place = new Place(top, MountTarget.Kind.OWN, Optional.empty());
        for (String key : keys) {
            FilePath folder = place.path();
            if (!folder.isFolder()) {
                throw FILE_NOT_FOUND.because("'" + place.mount().orElseThrow().name() + "' is not a folder");
            }
            Optional<Mount> mount = mountsIfNeeded().map(all -> all.in(folder).get(key.replace("/", "")));
            place = mount.isPresent() ? enter(mount.get())
                    : new Place(child(folder, key), place.kind(), Optional.empty());
        }
        return place;
    }

    private boolean isPlain(String firstKey) {
        return database.autocommit(connection ->
                Sql.exists(connection, IS_PLAIN, firstKey.replace("/", ""), caller.account().orElseThrow()));
    }

    private Place enter(Mount mount) {
        MountTarget target = mount.target().orElseThrow();
        FilePath space = FilePath.parse(target.space(), "");
        FilePath path = target.isWholeSpace() ? space
                : database.autocommit(connection -> PathLookup.pathOf(connection, space, target.entry(), caller));
        return new Place(path, target.kind(), Optional.of(mount));
    }

    private FilePath child(FilePath folder, String key) {
        Matcher alias = ALIAS.matcher(key.replace("/", ""));
        String real = !alias.matches() ? key : alias.group(1).replaceFirst("^_(?=\\uFEFF)", "") + "/";
        boolean isAlias = alias.matches() && resources.find(folder.child(real), caller)
                .filter(found -> found.id() == Long.parseLong(alias.group(2))).isPresent();
        return folder.child(isAlias ? real : key);
    }

    private static String below(FilePath folder, FilePath path) {
        return path.toString().substring(folder.toString().length());
    }
}
