package apidrive.directory.protocols.sync;

import java.time.Instant;
import java.util.Optional;

import apidrive.directory.base.right.Caller;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountTarget;
import apidrive.directory.protocols.dav.Resource;
import com.google.common.collect.Comparators;

/**
 * A file or folder in a {@link PersonalTree}.
 *
 * @param path  below the top of the tree, without a slash at its start; that of a folder ends in one, or is empty
 * @param kind  why the person has it
 * @param mount present if it is the top of a group or of a share
 */
public record TreeEntry(String path, Resource resource, MountTarget.Kind kind, Optional<Mount> mount) {
    /** The desktop app refuses to download a file from an earlier or later time. */
    private static final Instant EARLIEST = Instant.ofEpochSecond(1);
    private static final Instant LATEST = Instant.ofEpochSecond(0xFFFF_FFFEL);  // in the year 2106

    public boolean isFolder() {
        return resource.path().isFolder();
    }

    /** Whether the person whose tree this is may share it. */
    public boolean mayShare(Caller caller) {
        return (kind == MountTarget.Kind.OWN || kind == MountTarget.Kind.GROUP) && !caller.limit().isLimited();
    }

    /** The last name of the path; empty for the top. */
    public String name() {
        String whole = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return whole.substring(whole.lastIndexOf('/') + 1);
    }

    /** The time that an app gives to its copy. */
    public Instant modifiedAt() {
        return Comparators.min(Comparators.max(resource.modifiedAt(), EARLIEST), LATEST);
    }
}
