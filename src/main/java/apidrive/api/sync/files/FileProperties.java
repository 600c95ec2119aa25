package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.api.dav.Checksums;
import apidrive.api.dav.EntityTags;
import apidrive.api.dav.Multistatus;
import apidrive.api.sync.UserRoutes;
import apidrive.common.sql.Database;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountTarget;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.dav.Resources;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.HttpDate;
import com.google.common.hash.Hashing;

/** The properties that an app needs to keep a folder in sync. */
public record FileProperties(Database database) implements PropertySource {
    @Override
    public Map<String, Property> properties(TreeRequest request) {
        Map<String, Optional<Resources.Quota>> quotas = new HashMap<>();
        Function<TreeEntry, Optional<Resources.Quota>> quota =
                entry -> quotas.computeIfAbsent(entry.resource().path().space(), request.tree()::quota);
        Map<String, String> owners = new HashMap<>();
        Function<TreeEntry, Object> owner = entry -> owners.computeIfAbsent(entry.resource().path().space(),
                space -> database.autocommit(connection -> Recipients.displayName(connection, space)));
        return Map.ofEntries(
                always("d:resourcetype", entry -> Multistatus.resourceType(entry.isFolder())),
                always("d:displayname", TreeEntry::name),
                always("d:getlastmodified", entry -> HttpDate.of(entry.modifiedAt())),
                always("d:creationdate", entry -> entry.resource().createdAt().truncatedTo(SECONDS).toString()),
                always("d:getetag", entry -> entityTag(entry, request.tree())),
                ofFile("d:getcontentlength", version -> version.object().size()),
                ofFile("d:getcontenttype", version -> version.label().mediaType()),
                ofFolder("d:quota-used-bytes",
                        entry -> quota.apply(entry).map(Resources.Quota::used).orElse(entry.resource().size())),
                ofFolder("d:quota-available-bytes",
                        entry -> quota.apply(entry).map(Resources.Quota::available).orElse(UserRoutes.UNLIMITED)),
                always("oc:fileid", entry -> entry.resource().id()),
                always("oc:size", entry -> entry.resource().size()),
                always("oc:permissions", entry -> permissions(entry, request.tree().caller())),
                ofFolder("oc:data-fingerprint", _ -> request.tree().dataFingerprint()),
                always("oc:owner-id", entry -> request.call().knownName(entry.resource().path().space())),
                always("oc:owner-display-name", owner),
                ofFile(Checksums.PROPERTY, Checksums::property),
                ofFile("nc:upload_time", version -> version.storedAt().getEpochSecond()),
                always("nc:mount-type", FileProperties::mountType),
                always("nc:is-mount-root", entry -> entry.mount().isPresent()));
    }

    /**
     * A folder has no total only if the person cannot list it. An app would take it for empty, so this throws.
     *
     * <p>The tag of a folder changes with the data fingerprint. After an upload, an app still has the folder's earlier
     * tag. If a restore brought that tag back, the app would find the loss only later, and take it for a deletion.
     * The tag also changes with the role in a group, because an app reads rights again only in changed folders.
     */
    static String entityTag(TreeEntry entry, PersonalTree tree) {
        String tag = EntityTags.find(entry.resource())
                .orElseThrow(() -> FORBIDDEN.because("you may not list '" + entry.path() + "'"));
        return !entry.isFolder() ? tag : "\"" + Hashing.farmHashFingerprint64()
                .hashString(tag + tree.dataFingerprint() + entry.kind(), UTF_8) + "\"";
    }

    /**
     * The letters: S shared with the person, R may share, G read, D delete, N rename, V move, W write a file, C add a
     * file, K add a folder. An app undoes a local change that the letters do not allow.
     *
     * <p>A lock that stops the app takes away W. The app then makes its copy read-only, without downloading it again.
     */
    private static String permissions(TreeEntry entry, Caller caller) {
        Rights rights = entry.resource().rights();
        boolean isTop = entry.path().isEmpty();
        boolean mayDelete = entry.mount().map(Mount::mayDecline).orElse(rights.has(Right.DELETE) && !isTop);
        boolean mayRename = entry.mount().map(Mount::mayMove).orElse(rights.has(Right.CHANGE) && !isTop);
        boolean mayMove = entry.mount().map(Mount::mayMove).orElse(mayRename && mayDelete && rights.has(Right.READ));
        boolean mayWrite = rights.has(Right.CHANGE)
                && entry.resource().shownLock().filter(lock -> !lock.isHeldBy(caller)).isEmpty();
        return letters("S", entry.kind() == MountTarget.Kind.SHARE) + letters("R", entry.mayShare(caller))
                + letters("G", rights.has(Right.READ)) + letters("D", mayDelete) + letters("N", mayRename)
                + letters("V", mayMove)
                + (entry.isFolder() ? letters("CK", rights.has(Right.ADD)) : letters("W", mayWrite));
    }

    private static String letters(String letters, boolean areGiven) {
        return areGiven ? letters : "";
    }

    private static String mountType(TreeEntry entry) {
        return switch (entry.kind()) {
            case OWN -> "";
            case GROUP, VIEWED_GROUP -> "group";
            case SHARE -> "shared";
        };
    }

    private static Map.Entry<String, Property> always(String name, Function<TreeEntry, Object> value) {
        return Map.entry(name, entry -> Optional.of(value.apply(entry)));
    }

    private static Map.Entry<String, Property> ofFile(String name, Function<FileVersion, Object> value) {
        return Map.entry(name, entry -> entry.resource().version().map(value));
    }

    private static Map.Entry<String, Property> ofFolder(String name, Function<TreeEntry, Object> value) {
        return Map.entry(name, entry -> Optional.of(entry).filter(TreeEntry::isFolder).map(value));
    }
}
