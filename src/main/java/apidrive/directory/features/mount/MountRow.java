package apidrive.directory.features.mount;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

import apidrive.common.sql.Instants;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.log.FolderTotal;

/**
 * A stored mount, as {@code directory.find_mounts} returns it.
 *
 * @param holder     the name of the space that has the row
 * @param holderKind why the person has that space
 * @param folder     empty if its parent was deleted, or if an entry has its name
 * @param lastPath   where a restricted folder was last seen
 * @param target     empty if the person has no access
 */
record MountRow(long id, String holder, MountTarget.Kind holderKind, Optional<FilePath> folder, String name,
        boolean isDeclined, Optional<Instant> endedAt, Optional<String> lastPath, Optional<MountTarget> target) {
    /** Returns empty for a target that has no mount yet. */
    static Optional<MountRow> read(ResultSet row, Optional<MountTarget> target) throws SQLException {
        String holder = row.getString("holder");
        if (holder == null) {
            return Optional.empty();
        }
        return Optional.of(new MountRow(row.getLong("id"), holder, kind(row.getString("holder_kind")),
                Optional.ofNullable(row.getString("folder")).map(path -> FilePath.parse(holder, path)),
                row.getString("name"), row.getBoolean("is_declined"),
                Instants.nullable(row, "ended_at"), Optional.ofNullable(row.getString("last_path")), target));
    }

    static Optional<MountTarget> readTarget(ResultSet row) throws SQLException {
        if (row.getString("kind") == null) {
            return Optional.empty();
        }
        String space = row.getString("space_name");
        return Optional.of(new MountTarget(kind(row.getString("kind")), space, row.getLong("entry"),
                Optional.ofNullable(row.getString("key")),
                Objects.requireNonNullElse(row.getString("owner_name"), space), Instants.instant(row, "created_at"),
                row.getBoolean("is_encrypted"), FolderTotal.of(row)));
    }

    boolean isPersonal() {
        return holderKind == MountTarget.Kind.OWN;
    }

    boolean needsPlace() {
        return folder.isEmpty() && !isDeclined;
    }

    /** Returns the path of a restricted folder if that is not the one at which it was last seen. */
    Optional<String> newPath() {
        return folder.filter(_ -> !isPersonal()).map(parent -> parent + name + "/")
                .filter(path -> !lastPath.equals(Optional.of(path)));
    }

    /** {@code mayChange} is false for a limited credential. */
    Mount toMount(boolean mayChange) {
        boolean editsBoth = holderKind == MountTarget.Kind.GROUP
                && target.filter(inside -> inside.kind() == MountTarget.Kind.GROUP).isPresent();
        return new Mount(id, folder.orElse(FilePath.parse(holder, "")), name, state(), target, isPersonal(),
                mayChange && (isPersonal() || editsBoth), mayChange && isPersonal());
    }

    private Mount.State state() {
        if (target.isPresent()) {
            return isDeclined ? Mount.State.DECLINED : Mount.State.SHOWN;
        }
        return isPersonal() ? Mount.State.ENDED : Mount.State.RESTRICTED;
    }

    private static MountTarget.Kind kind(String text) {
        return MountTarget.Kind.valueOf(UpperCase.of(text));
    }
}
