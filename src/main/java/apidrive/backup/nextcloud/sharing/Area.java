package apidrive.backup.nextcloud.sharing;

import java.util.Map;
import java.util.Optional;

import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.directory.base.right.GroupRole;

/**
 * A team folder, or a folder in it where somebody has another role than above. Each becomes a group.
 *
 * @param label its path as people know it, such as {@code Company/Salaries}
 * @param outer the area around it; empty for a whole team folder
 * @param roles by uid
 */
record Area(CachedFile top, String label, Optional<Area> outer, Map<String, GroupRole> roles) {
    Party party() {
        return new Party(Party.Type.AREA, Long.toString(top.id()));
    }

    int depth() {
        return outer.map(area -> area.depth() + 1).orElse(0);
    }

    /** Returns the location of a file or folder that is in this area. */
    Location locate(CachedFile file) {
        String path = file.below(top.path());
        return new Location(party(), path, file.id(), file.isFolder(), path.isEmpty() ? label : label + "/" + path);
    }
}
