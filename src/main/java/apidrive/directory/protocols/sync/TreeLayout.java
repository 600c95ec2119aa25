package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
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

    /** Where a path of the tree leads. */
    record Place(FilePath path, Mount.Kind kind, boolean isFixed) {
    }

    private final Database database;
    private final Resources resources;
    private final Caller caller;
    private final FilePath top;
    private final boolean hasMounts;
    private Mounts mounts;  // null until it is needed

    TreeLayout(Database database, Caller caller) {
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

    Mounts mounts() {
        return mounts == null ? reload() : mounts;
    }

    /** Reads the mounts again. Throws UNAUTHENTICATED if the caller's access has ended. */
    Mounts reload() {
        mounts = new Mounts(database, caller);
        return mounts;
    }

    /** Reads the mounts again, as {@link Mounts#current} does. */
    Mounts reloadWithCurrentTotals() {
        mounts = Mounts.current(database, caller);
        return mounts;
    }

    Map<String, Mount> mountsByName() {
        return hasMounts ? mounts().byName() : Map.of();
    }

    /** Returns the path in the tree; empty if it is outside the tree. Checks no rights. */
    Optional<String> pathOf(FilePath path) {
        if (top.contains(path)) {
            return hasMounts && mounts().own().isEncrypted() ? Optional.empty() : Optional.of(below(top, path));
        }
        Supplier<List<Long>> entries = Suppliers.memoize(() ->
                database.autocommit(connection -> PathLookup.find(connection, path, caller).entries()));
        for (Map.Entry<String, Mount> named : mountsByName().entrySet()) {
            Mount mount = named.getValue();
            int depth = !mount.space().equals(path.space()) ? -1
                    : mount.isWholeSpace() ? 0 : entries.get().indexOf(mount.entry());
            if (depth >= 0) {
                return Optional.of(named.getKey() + (mount.isFolder() ? "/" : "") + below(path.first(depth), path));
            }
        }
        return Optional.empty();
    }

    /** Returns the key under which the tree lists a child of a folder. */
    static String keyOf(Resource child) {
        String name = Mount.withSafeStart(child.path().name());
        boolean needsAlias = child.isBesideFile() || child.path().isFolder() && !name.equals(child.path().name());
        return needsAlias ? name + " (folder " + child.id() + ")/" : child.path().key();
    }

    /** Throws FILE_NOT_FOUND below a share that has ended, or that is a file. */
    Place place(String path) {
        String[] firstAndRest = path.split("/", 2);
        Mount mount = Mount.mayHaveName(firstAndRest[0]) ? mountsByName().get(firstAndRest[0]) : null;
        if (mount == null) {
            return new Place(descend(top, path), Mount.Kind.OWN, path.isEmpty());
        }
        FilePath space = FilePath.parse(mount.space(), "");
        FilePath mounted = mount.isWholeSpace() ? space
                : database.autocommit(connection -> PathLookup.pathOf(connection, space, mount.entry(), caller));
        String rest = firstAndRest.length > 1 ? firstAndRest[1] : "";
        if (!mount.isFolder() && !rest.isEmpty()) {
            throw FILE_NOT_FOUND.because("'" + firstAndRest[0] + "' is not a folder");
        }
        return new Place(rest.isEmpty() ? mounted : descend(mounted, rest), mount.kind(), rest.isEmpty());
    }

    private FilePath descend(FilePath folder, String relative) {
        FilePath path = folder;
        for (String key : FilePath.parse(folder.space(), relative).keys()) {
            Matcher alias = ALIAS.matcher(key.replace("/", ""));
            String real = !alias.matches() ? key : alias.group(1).replaceFirst("^_(?=\\uFEFF)", "") + "/";
            boolean isAlias = alias.matches() && resources.find(path.child(real), caller)
                    .filter(found -> found.id() == Long.parseLong(alias.group(2))).isPresent();
            path = path.child(isAlias ? real : key);
        }
        return path;
    }

    private static String below(FilePath folder, FilePath path) {
        return path.toString().substring(folder.toString().length());
    }
}
