package apidrive.backup.nextcloud.sharing;

import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

import apidrive.backup.nextcloud.people.Names;
import apidrive.directory.base.path.FilePath;

/**
 * The names and paths that people, groups and files have got in the drive.
 *
 * @param areas the names of their groups, by the file id of their top
 */
record Arrivals(Names names, Map<Long, String> areas, LongFunction<Optional<FilePath>> places) {
    Optional<String> name(Party party) {
        return switch (party.type()) {
            case PERSON -> names.account(party.id());
            case GROUP -> names.group(party.id());
            case AREA -> Optional.ofNullable(areas.get(Long.parseLong(party.id())));
        };
    }

    /** Returns empty also for a file that has moved to another space since its rights were read. */
    Optional<FilePath> path(Location file) {
        return name(file.space()).flatMap(space -> file.path().isEmpty() ? Optional.of(FilePath.parse(space, ""))
                : places.apply(file.id()).filter(path -> path.space().equals(space))
                        .map(path -> file.isFolder() ? path.asFolder() : path));
    }
}
