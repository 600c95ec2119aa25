package apidrive.api.dav;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.PARENT_NOT_FOUND;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Digest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Rights;
import apidrive.directory.features.share.Share;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.dav.Resources;

/**
 * The tree that one caller sees: a root with a folder for each space. A share appears at its real path. The folders
 * above it, which the caller may not see, are virtual: they contain only the way to the caller's shares. The folder
 * of a limited credential appears in the same way, and nothing else does.
 */
record DavTree(DavQueries queries, Caller caller) {
    /** The folder that contains the spaces. No space has an empty name. */
    static final FilePath ROOT = FilePath.parse("", "");
    /** The date of virtual folders. Some file systems cannot store one before 1980. */
    private static final Instant NO_DATE = Instant.parse("2000-01-01T00:00:00Z");

    /** Finds a file or folder that the caller may see. Clients often omit the slash after the name of a folder. */
    Optional<Resource> findVisible(FilePath path) {
        Optional<Resource> exact = queries.resources().find(path, caller);
        return exact.isPresent() || path.isFolder() ? exact : queries.resources().find(path.asFolder(), caller);
    }

    /** Finds a visible file or folder, or a virtual folder. */
    Optional<Resource> find(FilePath path) {
        FilePath folder = path.asFolder();
        return findVisible(path).or(() -> folder.equals(ROOT) || ways(folder).anyMatch(folder::contains)
                ? Optional.of(virtual(folder)) : Optional.empty());
    }

    /** Whether a path names a file in a visible folder, new or not, and no folder has the same name. */
    boolean isPlaceForFile(FilePath path) {
        return !path.isFolder() && queries.resources().isPlaceForFile(path, caller);
    }

    /** Returns a visible folder with its current total. Returns a file or a virtual folder as it is. */
    Resource withTotal(Resource resource) {
        return resource.isCurrent() ? resource
                : queries.resources().findWithTotal(resource.path(), caller).orElse(resource);
    }

    /**
     * Checks that the parent folder exists. Throws PARENT_NOT_FOUND, and FORBIDDEN for a name in the root. A link
     * creates missing folders, because it may not be allowed to see them.
     */
    void requireParent(FilePath path) {
        if (path.isTop()) {
            throw FORBIDDEN.because("the top level contains only spaces; open one of them first");
        }
        if (!caller.isLink() && find(path.parent()).isEmpty()) {
            throw PARENT_NOT_FOUND.because("there is no folder '" + path.space() + "/" + path.parent() + "'");
        }
    }

    /** Visits what a folder contains. Throws FILE_NOT_FOUND if the folder has disappeared. */
    void forEachChild(Resource folder, Resources.Visitor visitor) throws IOException {
        forEachChild(folder, PageLimit.STREAMED, visitor);
    }

    /** Visits what a folder contains at any depth. Throws FILE_NOT_FOUND if a folder disappears while it is read. */
    void forEachBelow(Resource folder, Resources.Visitor visitor) throws IOException {
        forEachChild(folder, PageLimit.STREAMED_TREE, child -> {
            visitor.visit(child);
            if (child.path().isFolder()) {
                forEachBelow(child, visitor);
            }
        });
    }

    private void forEachChild(Resource folder, PageLimit limit, Resources.Visitor visitor) throws IOException {
        if (!folder.equals(virtual(folder.path()))) {
            queries.resources().forEachChild(folder, caller, limit, visitor);
            return;
        }
        Set<Digest> seen = new HashSet<>();  // smaller than the paths, of which there may be thousands
        Iterable<FilePath> children = virtualChildren(folder.path())
                .filter(path -> seen.add(Digest.ofText(path.space() + path)))::iterator;
        for (FilePath child : children) {
            Optional<Resource> visible = queries.resources().findWithTotal(child, caller);
            if (visible.isPresent() || child.isFolder()) {
                visitor.visit(visible.orElse(virtual(child)));
            }
        }
    }

    Optional<Resources.Quota> quota(String space) {
        return queries.resources().quota(space, caller);
    }

    List<UUID> lockTokens(FilePath path) {
        return queries.resources().lockTokens(path, caller);
    }

    private Stream<FilePath> virtualChildren(FilePath folder) {
        if (folder.equals(ROOT) && caller.limit().folder().isPresent()) {
            return ways(folder).map(path -> FilePath.parse(path.space(), ""));
        }
        if (folder.equals(ROOT)) {
            Set<String> spaces = new LinkedHashSet<>(queries.spaces().ofCaller(caller));
            ways(folder).map(FilePath::space).forEach(spaces::add);
            if (!queries.policies().current().isPrivate()) {
                spaces.add("public");
            }
            return spaces.stream().map(space -> FilePath.parse(space, ""));
        }
        return ways(folder).filter(path -> folder.contains(path) && !folder.equals(path))
                .map(path -> new FilePath(path.space(), path.keys().subList(0, folder.keys().size() + 1)));
    }

    /** Returns the files and folders to which virtual folders lead; at least those in the space of {@code folder}. */
    private Stream<FilePath> ways(FilePath folder) {
        if (caller.limit().folder().isPresent()) {
            return caller.limit().path().flatMap(this::findVisible).map(Resource::path).stream();
        }
        Caller account = caller.withoutLimit();
        return Share.stream((after, limit) ->
                queries.shares().receivedIn(Optional.of(folder.space()), account, after, limit)).map(Share::path);
    }

    private static Resource virtual(FilePath folder) {
        return new Resource(folder, 0, Optional.empty(), Rights.NONE, NO_DATE, Optional.empty(), Map.of(), List.of(),
                Optional.empty(), true, false);
    }
}
