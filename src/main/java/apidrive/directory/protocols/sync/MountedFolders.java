package apidrive.directory.protocols.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountTarget;
import apidrive.directory.features.mount.Mounts;
import apidrive.directory.files.log.FolderTotal;
import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.hash.Hashing;

/**
 * The mounts that an app gets, by the folders that they are in: those that are shown, are not encrypted, and are not
 * inside a group that is left out. Each has a target.
 */
final class MountedFolders {
    private final Mounts mounts;
    private final Supplier<Map<Long, Long>> listedTags;
    private final List<Mount> all = new ArrayList<>();
    private final Map<FilePath, Map<String, Mount>> byFolder = new HashMap<>();
    /** What the mounts at any depth add to the total of a folder. */
    private final Map<FilePath, FolderTotal> added = new HashMap<>();

    /** {@code listedTags} returns {@link ListedMounts#tags}; it is called only if a mount is inside a folder. */
    MountedFolders(Mounts mounts, Supplier<Map<Long, Long>> listedTags) {
        this.mounts = mounts;
        this.listedTags = Suppliers.memoize(listedTags::get);
        addSpace(mounts.own().space(), mounts.all().stream()
                .filter(mount -> mount.state() == Mount.State.SHOWN && !mount.target().orElseThrow().isEncrypted())
                .collect(Collectors.groupingBy(mount -> mount.folder().space(), HashMap::new, Collectors.toList())));
    }

    MountTarget own() {
        return mounts.own();
    }

    boolean isCurrent() {
        return mounts.isCurrent();
    }

    List<Mount> all() {
        return all;
    }

    /** Returns the mounts in a folder, by their names. */
    Map<String, Mount> in(FilePath folder) {
        return byFolder.getOrDefault(folder, Map.of());
    }

    /** Returns what is mounted in a folder at any depth, also inside its groups. */
    Stream<MountTarget> below(FilePath folder) {
        return !hasAnyBelow(folder) ? Stream.empty() : all.stream().filter(mount -> folder.contains(mount.folder()))
                .map(mount -> mount.target().orElseThrow())
                .flatMap(target -> Stream.concat(Stream.of(target), below(FilePath.parse(target.space(), ""))));
    }

    /** Whether a folder has a mount at any depth. */
    boolean hasAnyBelow(FilePath folder) {
        return added.containsKey(folder);
    }

    /** Adds the mounts below a folder to its total. The tag also changes when one comes, goes or is renamed. */
    FolderTotal addTo(FilePath folder, FolderTotal total) {
        return Optional.ofNullable(added.get(folder)).map(more -> sum(total, more).withNewTagUnless(isCurrent()))
                .orElse(total);
    }

    /** Returns the mounts of folders that the person may decline in a folder. */
    List<ListedMounts.Listed> declinableIn(FilePath folder) {
        return in(folder).values().stream().filter(Mount::mayDecline)
                .filter(mount -> mount.target().orElseThrow().isFolder()).map(this::listed).toList();
    }

    private ListedMounts.Listed listed(Mount mount) {
        MountTarget target = mount.target().orElseThrow();
        FilePath top = FilePath.parse(target.space(), "");
        return new ListedMounts.Listed(mount.id(), target.space(), addTo(top, target.total()).tag(), hasAnyBelow(top));
    }

    /** Returns what the mounts in a space add to its total. */
    private FolderTotal addSpace(String space, Map<String, List<Mount>> waiting) {
        for (Mount mount : Optional.ofNullable(waiting.remove(space)).orElse(List.of())) {
            MountTarget target = mount.target().orElseThrow();
            FolderTotal inside = sum(target.total(), addSpace(target.space(), waiting));
            // An app reads the top at every sync, but the permissions in another folder only if its tag has changed.
            boolean isListed = mount.isPersonal() && !mount.folder().isTop()
                    && Objects.equals(listedTags.get().get(mount.id()), inside.tag());
            long tag = Hashing.sha256().newHasher().putLong(mount.id()).putLong(inside.tag()).putBoolean(isListed)
                    .putInt(target.kind().ordinal()).putString(mount.folder() + mount.name(), UTF_8).hash().asLong();
            for (int depth = 0; depth <= mount.folder().keys().size(); depth++) {
                added.merge(mount.folder().first(depth),
                        new FolderTotal(inside.bytes(), inside.files(), tag, inside.changedAt()), MountedFolders::sum);
            }
            byFolder.computeIfAbsent(mount.folder(), _ -> new LinkedHashMap<>()).put(mount.name(), mount);
            all.add(mount);
        }
        return added.getOrDefault(FilePath.parse(space, ""), FolderTotal.EMPTY);
    }

    private static FolderTotal sum(FolderTotal one, FolderTotal other) {
        return new FolderTotal(one.bytes() + other.bytes(), one.files() + other.files(), one.tag() + other.tag(),
                Comparators.max(one.changedAt(), other.changedAt()));
    }
}
