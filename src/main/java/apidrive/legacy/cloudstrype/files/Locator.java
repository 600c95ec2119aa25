package apidrive.legacy.cloudstrype.files;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.util.stream.Stream;

import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.protocols.legacy.Catalog;
import apidrive.directory.protocols.legacy.EntryDetails;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.InvalidField;

/** Finds the files and folders that requests name by path or uid. Methods throw FILE_NOT_FOUND and MALFORMED. */
record Locator(Catalog catalog) {
    /** Contains a user's chunks; its attributes are the user's options. */
    static final String HIDDEN_FOLDER = ".cloudstrype/";

    private static final String BY = "/by-(?:path:(.*)|uid:([^:]*)):";
    // Patterns of routes, with the three groups that path(Call) reads.
    static final String FOLDER = "/api/v1/me/(dirs)" + BY;
    static final String FILE = "/api/v1/me/(files)" + BY;
    static final String ENTRY = "/api/v1/me/(dirs|files)" + BY;

    /** Reads a path whose first slash is optional. */
    static FilePath parse(String space, String path) {
        return FilePath.parse(space, path.startsWith("/") ? path.substring(1) : path);
    }

    /** Returns the path of a file in a folder. */
    static FilePath child(FilePath folder, String name) {
        if (name.isEmpty() || name.contains("/")) {
            throw new InvalidField("name", "a name must not be empty or contain a slash");
        }
        return folder.resolve(name);
    }

    /** Returns the client's own space, or the parameter {@code space} if the client may see all of that space. */
    String space(Call call) {
        String own = call.account();
        return call.query("space").map(name -> catalog.get(parse(name, ""), call.caller()).path().space()).orElse(own);
    }

    /** Returns the path in a request that matches {@link #ENTRY}. The file or folder need not exist. */
    FilePath path(Call call) {
        boolean isFolder = call.group(1).equals("dirs");
        if (call.group(2) == null) {
            return requireKind(byUid(call, call.group(3)), isFolder);
        }
        FilePath path = parse(space(call), call.group(2));
        return isFolder ? path.asFolder() : requireKind(path, false);
    }

    /** Returns the file or folder in a request that matches {@link #ENTRY}. */
    EntryDetails entry(Call call) {
        EntryDetails entry = catalog.get(path(call), call.caller());
        if (call.group(3) != null && !entry.id().equals(Uids.parse(call.group(3)))) {
            throw FILE_NOT_FOUND.because("the file or folder has just been moved or deleted");
        }
        return entry;
    }

    FilePath byUid(Call call, String uid) {
        call.identity().requireAccount();
        return catalog.path(Uids.parse(uid), call.caller());
    }

    FilePath fileByUid(Call call, String uid) {
        return requireKind(byUid(call, uid), false);
    }

    /** Returns either the folders or the files in a folder, without {@link #HIDDEN_FOLDER}. */
    Stream<EntryDetails> children(Call call, FilePath folder, boolean areFolders, PageLimit limit) {
        return catalog.children(folder, call.caller(), areFolders, limit)
                .filter(child -> !child.path().toString().equals(HIDDEN_FOLDER));
    }

    /**
     * Checks a path before a write, and returns it. Throws FILE_EXISTS if a file and a folder would get the same name:
     * the drive allows that, but Cloudstrype would show both under one path.
     */
    FilePath requireUnambiguous(Call call, FilePath path) {
        if (!path.name().isEmpty()) {
            FilePath other = path.isFolder() ? path.parent().resolve(path.name()) : path.asFolder();
            if (catalog.find(other, call.caller()).isPresent() && catalog.find(path, call.caller()).isEmpty()) {
                throw FILE_EXISTS.because("'" + other + "' exists already");
            }
        }
        return path;
    }

    private static FilePath requireKind(FilePath path, boolean isFolder) {
        if (path.isFolder() != isFolder) {
            throw FILE_NOT_FOUND.because("'/" + path + "' is not a " + (isFolder ? "folder" : "file"));
        }
        return path;
    }
}
