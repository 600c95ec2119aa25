package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.directory.base.connection.DataFingerprint;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountTarget;
import apidrive.directory.features.search.TreeQuery;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.dav.Resources;
import com.google.common.collect.Iterables;

/**
 * The one tree that a sync app shows to a person: their own space, with a {@link Mount} for each group and share.
 * Encrypted spaces are left out. For a credential that is limited to a folder, the tree is that folder. Paths in the
 * tree are those of {@link TreeEntry}, but that of a folder may lack its slash.
 *
 * <p>For one request; not thread-safe. Methods throw MALFORMED for an invalid path.
 */
public final class PersonalTree {
    /** Receives the entries of a listing. */
    @FunctionalInterface
    public interface Visitor {
        void visit(TreeEntry entry) throws IOException;
    }

    private final Database database;
    private final Resources resources;
    private final Caller caller;
    private final TreeLayout layout;
    private final Optional<ListedMounts> listed;
    private String fingerprint;  // null until it is needed

    /** {@code caller} has an account. An administrator gets only the rights of a person. */
    public PersonalTree(Database database, Caller caller) {
        this(database, caller, false);
    }

    /** For the desktop app, listings say that a mount may be deleted only when {@link ListedMounts} allows it. */
    public PersonalTree(Database database, Caller caller, boolean isDesktop) {
        this.listed = caller.credential().filter(_ -> isDesktop).map(app -> new ListedMounts(database, app));
        this.database = database;
        this.resources = new Resources(database);
        this.caller = caller.withoutAdministration();
        this.layout = new TreeLayout(database, this.caller, listed);
    }

    public Caller caller() {
        return caller;
    }

    /** Returns the path on the drive, which need not exist. */
    public FilePath resolve(String path) {
        return layout.place(path).path();
    }

    /** Returns the mount that a path names; empty for other paths, also below a mount. */
    public Optional<Mount> mountAt(String path) {
        return layout.place(path).mount();
    }

    /**
     * Returns a file or folder. The tag of a folder includes all changes that were committed before the call. Throws
     * FILE_NOT_FOUND.
     */
    public TreeEntry get(String path) {
        if (layout.isWholeTree(path)) {
            return new TreeEntry("", wholeTree(), MountTarget.Kind.OWN, Optional.empty());
        }
        TreeLayout.Place place = layout.place(path);
        Resource resource = resources.findWithTotal(place.path(), caller)
                .or(() -> place.path().isFolder() ? Optional.empty()
                        : resources.findWithTotal(place.path().asFolder(), caller))
                .orElseThrow(() -> FILE_NOT_FOUND.because("there is no file or folder '" + path + "'"));
        boolean lacksSlash = resource.path().isFolder() && !path.isEmpty() && !path.endsWith("/");
        if (layout.mountsIfNeeded().filter(mounts -> mounts.hasAnyBelow(resource.path())).isPresent()) {
            layout.reloadWithCurrentTotals();
        }
        return entry(lacksSlash ? path + "/" : path, resource, place.kind(), place.mount());
    }

    /** Returns the file or folder with this {@link Resource#id}; empty if the tree has none. */
    public Optional<TreeEntry> findById(long id) {
        return database.autocommit(connection -> PathLookup.pathsOf(connection, List.of(id))).stream()
                .flatMap(path -> resources.findWithTotal(path, caller).flatMap(this::entry).stream()).findFirst();
    }

    /** Returns the entry for a file or folder that the caller may see; empty if it is outside the tree. */
    public Optional<TreeEntry> entry(Resource resource) {
        if (layout.top().contains(resource.path())) {
            return pathOf(resource.path()).map(path -> entry(path, resource, MountTarget.Kind.OWN, Optional.empty()));
        }
        return layout.find(resource.path()).map(found -> entry(found.path(), resource, found.target().kind(),
                Optional.of(found.mount()).filter(_ -> found.target().entry() == resource.id())));
    }

    /** Returns the path in the tree for a path on the drive; empty if it is outside the tree. Checks no rights. */
    public Optional<String> pathOf(FilePath path) {
        return layout.pathOf(path);
    }

    /** Returns the path in the tree for an earlier path, along which these entries were. Checks no rights. */
    Optional<String> pathOf(FilePath path, List<Long> entries) {
        return layout.pathOf(path, entries);
    }

    /**
     * Returns the top of the tree, and then the groups and the shares to which the caller may write. Each is looked up
     * only when it is needed.
     */
    public Iterable<FilePath> writableTops() {
        Iterable<FilePath> writable = () -> mounted().sorted(Comparator.comparing(MountTarget::kind))
                .flatMap(target -> findById(target.entry()).stream()).map(TreeEntry::resource)
                .filter(top -> top.rights().has(top.path().isFolder() ? Right.ADD : Right.CHANGE))
                .map(Resource::path).iterator();
        return Iterables.concat(List.of(layout.top()), writable);
    }

    /**
     * Returns the {@link DataFingerprint} of this tree. A new account with the name of a deleted one lacks its files
     * too, so it gets another value.
     */
    public String dataFingerprint() {
        if (fingerprint == null) {
            fingerprint = new DataFingerprint(database).current();
        }
        return fingerprint + "-" + caller.account().orElseThrow();
    }

    /**
     * Visits all that a folder from {@link #get} contains, or throws. No transaction is open while it visits. Throws
     * DIRECTORY_UNAVAILABLE at the end if the directory was restored since the first call of {@link #dataFingerprint}.
     */
    public void forEachChild(TreeEntry folder, Visitor visitor) throws IOException {
        forEachChild(folder, PageLimit.STREAMED, visitor);
    }

    /** Visits all that a folder contains at any depth, or throws like {@link #forEachChild(TreeEntry, Visitor)}. */
    public void forEachBelow(TreeEntry folder, Visitor visitor) throws IOException {
        forEachChild(folder, PageLimit.STREAMED_TREE, child -> {
            visitor.visit(child);
            if (child.isFolder()) {
                forEachBelow(child, visitor);
            }
        });
    }

    private void forEachChild(TreeEntry folder, PageLimit limit, Visitor visitor) throws IOException {
        boolean isWholeTree = layout.isWholeTree(folder.path());
        if (!isWholeTree || !layout.mounts().own().isEncrypted()) {
            resources.forEachChild(folder.resource(), caller, limit, child -> visitor.visit(
                    entry(folder.path() + TreeLayout.keyOf(child), child, folder.kind(), Optional.empty())));
        }
        forEachMount(folder, visitor);
        if (fingerprint != null && !fingerprint.equals(new DataFingerprint(database).current())) {
            throw DIRECTORY_UNAVAILABLE.because("the directory was restored during this listing; ask again");
        }
    }

    /** Visits the entries with these numbers that are in the tree, in order. No transaction is open meanwhile. */
    public void forEachById(List<Long> ids, Visitor visitor) throws IOException {
        resources.forEachById(ids, caller, resource -> {
            Optional<TreeEntry> entry = entry(resource);
            if (entry.isPresent()) {
                visitor.visit(entry.get());
            }
        });
        requireAccess();
    }

    /** Returns where a search below a path of the tree begins. Throws FILE_NOT_FOUND and FORBIDDEN. */
    public List<TreeQuery.Top> tops(String path) {
        if (layout.isWholeTree(path)) {
            return all().map(PersonalTree::topOf).toList();
        }
        Resource found = get(path).resource();
        if (found.path().isFolder() && found.total().isEmpty()) {
            throw FORBIDDEN.because("you may not list '" + path + "'");
        }
        Stream<MountTarget> inside = layout.mountsIfNeeded().stream().flatMap(mounts -> mounts.below(found.path()));
        return Stream.concat(Stream.of(new TreeQuery.Top(found.path().space(), found.id())),
                inside.map(PersonalTree::topOf)).toList();
    }

    /** Returns the names of the own space and of the groups, except those that are encrypted. */
    public List<String> spaces() {
        return all().filter(target -> target.kind() != MountTarget.Kind.SHARE).map(MountTarget::space).toList();
    }

    /** Returns the quota that a folder counts against; empty if there is none, or the person may not know it. */
    public Optional<Resources.Quota> quota(String space) {
        return resources.quota(space, caller);
    }

    /** Returns the own space and what is mounted, except what is encrypted. */
    private Stream<MountTarget> all() {
        return Stream.concat(Stream.of(layout.mounts().own()).filter(own -> !own.isEncrypted()), mounted());
    }

    private Stream<MountTarget> mounted() {
        return layout.allMounts().stream().map(mount -> mount.target().orElseThrow());
    }

    private static TreeQuery.Top topOf(MountTarget target) {
        return new TreeQuery.Top(target.space(), target.entry());
    }

    /** The total of a folder includes the mounts below it, so that an app looks there when one has changed. */
    private TreeEntry entry(String path, Resource resource, MountTarget.Kind kind, Optional<Mount> mount) {
        Optional<FolderTotal> total = layout.mountsIfNeeded()
                .flatMap(mounts -> resource.total().map(own -> mounts.addTo(resource.path(), own)));
        return new TreeEntry(path, total.map(resource::withTotal).orElse(resource), kind, mount);
    }

    /** Leaves out a share that has ended meanwhile. A failure would let any account stop the sync of another. */
    private void forEachMount(TreeEntry folder, Visitor visitor) throws IOException {
        Map<TreeQuery.Top, Mount> waiting = new LinkedHashMap<>();
        layout.mountsIfNeeded().ifPresent(mounts -> mounts.in(folder.resource().path()).values()
                .forEach(mount -> waiting.put(topOf(mount.target().orElseThrow()), mount)));
        Predicate<TreeEntry> mayDelete = waiting.isEmpty() ? _ -> true : recordListing(folder);
        resources.forEachById(waiting.keySet().stream().map(TreeQuery.Top::entry).toList(), caller, found -> {
            Mount mount = waiting.remove(new TreeQuery.Top(found.path().space(), found.id()));
            if (mount != null) {
                TreeEntry entry = entry(folder.path() + mount.key(), found, mount.target().orElseThrow().kind(),
                        Optional.of(mount));
                visitor.visit(mayDelete.test(entry) ? entry : new TreeEntry(entry.path(), entry.resource(),
                        entry.kind(), Optional.of(mount.withoutDecline())));
            }
        });
        if (!waiting.isEmpty()) {
            requireAccess();
        }
    }

    /** Returns which mounts in a folder the app can safely delete. */
    private Predicate<TreeEntry> recordListing(TreeEntry folder) {
        if (listed.isEmpty()) {
            return _ -> true;
        }
        Map<Long, Long> known = listed.get().record(layout.mounts().declinableIn(folder.resource().path()));
        return entry -> entry.resource().total().stream()
                .allMatch(total -> Objects.equals(known.get(entry.mount().orElseThrow().id()), total.tag()));
    }

    /** Throws UNAUTHENTICATED if entries were left out because the caller's own access has ended. */
    private void requireAccess() {
        layout.reload();
    }

    private Resource wholeTree() {
        MountedFolders mounts = layout.reloadWithCurrentTotals();
        MountTarget own = mounts.own();
        Rights rights = own.isEncrypted() ? new Rights(Set.of(Right.READ))
                : caller.limit().within(layout.top(), List.of(own.entry()), Rights.ALL);
        FolderTotal total = mounts.addTo(layout.top(), own.isEncrypted() ? FolderTotal.EMPTY : own.total())
                .withNewTagUnless(mounts.isCurrent());
        return new Resource(layout.top(), own.entry(), Optional.empty(), rights, own.createdAt(), Optional.empty(),
                Map.of(), List.of(), Optional.of(total), mounts.isCurrent(), false);
    }
}
