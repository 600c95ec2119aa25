package apidrive.backup.nextcloud.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** What Nextcloud's database knows about the files of one {@link Storage}. Nextcloud shows no other files. */
final class FileCache {
    private static final String IN_STORAGE =
            "storage = ? AND (path = ? OR path LIKE ? OR path LIKE ? OR path LIKE ?)";
    /** Takes the table of versions, which also has a row for the current version. */
    private static final String AUTHORS =
            "SELECT file_id, \"timestamp\", metadata FROM %s JOIN oc_filecache ON fileid = file_id WHERE "
                    + IN_STORAGE;
    private static final Pattern HOME_VERSION = Pattern.compile("(?s)files_versions/(.+)\\.v(\\d{1,11})");
    /** The time of the deletion follows that of the version, unless the file is inside a deleted folder. */
    private static final Pattern DELETED_VERSION =
            Pattern.compile("(?s)files_trashbin/versions/(.+)\\.v(\\d{1,11})(\\.d\\d+|)");
    private static final Pattern TEAM_VERSION = Pattern.compile("(\\d{1,18})/(\\d{1,11})");

    /**
     * What is noted about a version.
     *
     * @param author the uid
     * @param label  the name that a person has given it
     */
    record Note(Optional<String> author, Optional<String> label) {
        static final Note NONE = new Note(Optional.empty(), Optional.empty());
    }

    private record VersionKey(long file, long modified) {
    }

    private final Map<String, CachedFile> byPath = new HashMap<>();
    private final Map<Long, List<CachedFile>> byParent = new HashMap<>();
    private final Map<Long, Long> parents = new HashMap<>();
    private final Map<Long, SortedMap<Long, CachedFile>> versions = new HashMap<>();
    private final Map<VersionKey, Note> notes = new HashMap<>();

    FileCache(Nextcloud nextcloud, Storage storage) {
        Storage.Layout layout = storage.layout();
        Object[] inStorage = {storage.number(), layout.files(), layout.files() + "/%", layout.versions() + "/%",
            layout.trash() + "/%"};
        CachedFile.where(nextcloud, IN_STORAGE, inStorage).forEach(this::add);
        byPath.values().stream().filter(row -> !row.isFolder()).forEach(row -> addIfVersion(row, layout));
        String table = storage.team().isPresent() ? "oc_group_folders_versions" : "oc_files_versions";
        if (nextcloud.hasTable(table)) {
            nextcloud.each(AUTHORS.formatted(table), row ->
                    notes.put(new VersionKey(row.getLong(1), row.getLong(2)), note(row.getString(3))), inStorage);
        }
    }

    Optional<CachedFile> find(String path) {
        return Optional.ofNullable(byPath.get(path));
    }

    boolean contains(long id) {
        return parents.containsKey(id);
    }

    /** Returns what is directly in a folder, by name. */
    List<CachedFile> children(long folder) {
        return byParent.getOrDefault(folder, List.of()).stream().sorted(Comparator.comparing(CachedFile::name))
                .toList();
    }

    /** Returns what is directly in a folder that need not have a row here. */
    List<CachedFile> children(String folder) {
        return byPath.values().stream().filter(row -> row.path().equals(folder + "/" + row.name()))
                .sorted(Comparator.comparing(CachedFile::name)).toList();
    }

    /** Returns an id, and those of the folders above it. */
    Stream<Long> withAncestors(long id) {
        return Stream.iterate(id, above -> above != null, parents::get).limit(parents.size() + 1L);
    }

    /** Returns the earlier versions of a file by their dates. */
    SortedMap<Long, CachedFile> versions(long file) {
        return versions.getOrDefault(file, new TreeMap<>());
    }

    Note note(long file, long modified) {
        return notes.getOrDefault(new VersionKey(file, modified), Note.NONE);
    }

    private void add(CachedFile row) {
        byPath.put(row.path(), row);
        byParent.computeIfAbsent(row.parent(), _ -> new ArrayList<>()).add(row);
        parents.put(row.id(), row.parent());
    }

    private void addIfVersion(CachedFile row, Storage.Layout layout) {
        Matcher home = HOME_VERSION.matcher(row.path());
        Matcher deleted = DELETED_VERSION.matcher(row.path());
        if (home.matches()) {
            find("files/" + home.group(1)).ifPresent(file -> addVersion(file.id(), home.group(2), row));
        } else if (deleted.matches()) {
            find("files_trashbin/files/" + deleted.group(1) + deleted.group(3))
                    .ifPresent(file -> addVersion(file.id(), deleted.group(2), row));
        } else if (row.path().startsWith(layout.versions() + "/")) {
            Matcher team = TEAM_VERSION.matcher(row.path().substring(layout.versions().length() + 1));
            if (team.matches()) {
                addVersion(Long.parseLong(team.group(1)), team.group(2), row);
            }
        }
    }

    private void addVersion(long file, String modified, CachedFile version) {
        versions.computeIfAbsent(file, _ -> new TreeMap<>()).put(Long.parseLong(modified), version);
    }

    /** PHP writes an empty object as {@code []}. */
    private static Note note(String json) {
        if (json == null || !json.startsWith("{")) {
            return Note.NONE;
        }
        Document metadata = Format.JSON.readDocument(json.getBytes(UTF_8));
        return new Note(metadata.text("author"), metadata.text("label").filter(label -> !label.isEmpty()));
    }
}
