package apidrive.backup.nextcloud.sharing;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Storages;

/** Finds where Nextcloud's files belong in the drive. */
final class Locations {
    private static final String FILES = "files";

    private final Nextcloud nextcloud;
    private final TeamFolders teams;
    private final Map<String, Long> homes;
    private final Map<Long, String> owners = new HashMap<>();

    Locations(Nextcloud nextcloud, People people, TeamFolders teams) {
        this.nextcloud = nextcloud;
        this.teams = teams;
        homes = Storages.homes(nextcloud, people.uids());
        homes.forEach((uid, storage) -> owners.put(storage, uid));
    }

    /** Returns empty for a file that does not arrive, or only in the trash. */
    Optional<Location> of(CachedFile file) {
        String uid = owners.get(file.storage());
        if (uid != null) {
            return Optional.of(file).filter(_ -> (file.path() + "/").startsWith(FILES + "/"))
                    .map(_ -> new Location(Party.person(uid), file.below(FILES), file.id(), file.isFolder(),
                            uid + "/" + file.below(FILES)));
        }
        return teams.around(file).filter(_ -> !teams.withheld().contains(file.id()))
                .map(folder -> folder.areaOf(file).locate(file));
    }

    boolean isInTrash(CachedFile file) {
        return owners.containsKey(file.storage()) ? of(file).isEmpty()
                : teams.usesStorage(file.storage()) && teams.around(file).isEmpty();
    }

    /** Returns those of these paths at which a person has an own file or folder. */
    Set<String> taken(String uid, Collection<String> paths) {
        return !homes.containsKey(uid) ? Set.of()
                : CachedFile.byPath(nextcloud, homes.get(uid), paths.stream().map(path -> FILES + "/" + path).toList())
                        .stream().map(file -> file.below(FILES)).collect(Collectors.toSet());
    }
}
