package apidrive.directory.features.mount;

import java.util.Optional;

import apidrive.directory.base.path.FilePath;

/**
 * The name and place under which a person finds a group or a share.
 *
 * @param id         positive, and unique in the drive
 * @param folder     where it is shown: in the person's own space, or in a group if it is a restricted folder
 * @param name       without a slash
 * @param target     empty if the person has no access
 * @param isPersonal false for a restricted folder, whose name and place are the same for the whole group
 * @param mayMove    whether the caller may rename and move it
 * @param mayDecline whether the caller may remove it from their tree
 */
public record Mount(long id, FilePath folder, String name, State state, Optional<MountTarget> target,
        boolean isPersonal, boolean mayMove, boolean mayDecline) {
    /** What the person sees of a mount. The apps get only those that are shown. */
    public enum State {
        SHOWN,
        /** The person has removed it from their tree, and can take it back. Its name is free. */
        DECLINED,
        /** The access has ended. The name stays taken, so that an app's unsent edits stay on its computer. */
        ENDED,
        /** It is a restricted folder that the person cannot enter. */
        RESTRICTED
    }

    /** Returns this mount for a client that must not decline it now. */
    public Mount withoutDecline() {
        return new Mount(id, folder, name, state, target, isPersonal, mayMove, false);
    }

    /** The name, with a slash at its end unless the target is a file. */
    public String key() {
        return target.stream().allMatch(MountTarget::isFolder) ? name + "/" : name;
    }
}
