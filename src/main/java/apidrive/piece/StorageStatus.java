package apidrive.piece;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.health.Result;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.Location;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.features.store.StorageReport;
import apidrive.directory.features.store.Store;

/**
 * Where the files of a space are and whether they are safe, in words for its owner.
 *
 * @param chunkCopies the lowest setting for copies under which the chunks of the space may have been stored
 * @param servers     the number of servers in the network, including those that are down
 * @param copiesCheck whether all chunks of the network have their copies; chunks do not know their space
 */
public record StorageStatus(StoragePolicy policy, StorageReport report, int chunkCopies, int servers,
        Result copiesCheck) {
    /** How safe the files are. */
    public enum State {
        /** Every file survives the loss of one store or more, or is in the object store, which protects it. */
        SAFE,
        /** The files should have spare copies, but the servers have not verified that lately. */
        UNKNOWN,
        /** Nothing is missing, but some files have no spare copy or piece. */
        UNPROTECTED,
        /** Copies or pieces are missing, or are in a store that is being checked for damage. */
        DEGRADED,
        /** Some files lack a chunk, or too many pieces. */
        UNREADABLE
    }

    public State state() {
        if (report.unreadable() > 0 || report.lost() > 0 || isObjectStoreAway()) {
            return State.UNREADABLE;
        }
        if (isIncomplete() || isRechecked()) {
            return State.DEGRADED;
        }
        if (survivedLosses() <= 0) {
            return State.UNPROTECTED;
        }
        return chunks() == Result.OK ? State.SAFE : State.UNKNOWN;
    }

    /** Says where the files are and what they survive; a last sentence names those that are stored inline. */
    public String summary() {
        Layout layout = layout();
        int pieces = layout.requiredPieces(servers);
        String form = layout.data() > 1 ? layout.data() + " + " + layout.parity() + " pieces"
                : pieces + (pieces == 1 ? " copy" : " copies");
        return subject() + " " + form + " " + place(layout.location()) + ". " + safety()
                + (isLeavingObjectStore() ? " Some are still in the object store, and as safe as that store." : "")
                + (report.inlineBytes() > 0 ? " Files of up to 4 kB usually stay in the directory instead." : "");
    }

    /** Says why files that are waiting cannot begin to move; empty if enough stores can take pieces. */
    public Optional<String> shortage() {
        Layout layout = policy.layout();
        List<Store> usable = report.stores().stream().map(StorageReport.Share::store)
                .filter(store -> store.isUsable() && layout.location().includes(store.address().kind())).toList();
        long ready = usable.stream().filter(store -> store.acceptsPieces()
                && store.usage().used() < store.usage().capacity().orElse(Long.MAX_VALUE)).count();
        int required = layout.requiredPieces(usable.size());
        if (report.waitingBytes() == 0 || ready >= required) {
            return Optional.empty();
        }
        return Optional.of(layout.isInObjectStore() ? "the object store does not work" : "too few " + noun()
                + "s are reachable and have free space: " + ready + " of the " + required + " that the files need");
    }

    /** The layout of the files that the drive protects itself: with an object store, that of the small ones. */
    private Layout layout() {
        return policy.layout().isInObjectStore() ? Layout.copies(Location.SERVERS, chunkCopies) : policy.layout();
    }

    private boolean isLeavingObjectStore() {
        return !policy.layout().isInObjectStore() && report.layouts().contains(Layout.OBJECT_STORE);
    }

    private boolean isObjectStoreAway() {
        return report.layouts().contains(Layout.OBJECT_STORE) && report.stores().stream()
                .anyMatch(share -> share.store().isObjectStore() && share.store().failure().isPresent());
    }

    private boolean isIncomplete() {
        return report.degraded() > 0 || report.unchecked() > 0 || chunks() == Result.WARNING;
    }

    private Result chunks() {
        return report.chunkBytes() > 0 ? copiesCheck : Result.OK;
    }

    /** A recheck of the object store is only a listing, which also follows each change of its keys. */
    private boolean isRechecked() {
        return report.stores().stream().filter(share -> !share.store().isObjectStore())
                .anyMatch(share -> share.pieces() > 0 && share.store().recheck() != Store.Recheck.NONE);
    }

    private String subject() {
        if (policy.layout().isInObjectStore()) {
            return "Files of 1 MiB or more " + (report.waitingBytes() > 0 ? "are moving to" : "are in")
                    + " the object store, where they are as safe as that store. Smaller files are stored as";
        }
        if (report.waitingBytes() > 0) {
            return "Files are moving to";
        }
        return haveOldFilesFewerCopies() ? "New files are stored as" : "Files are stored as";
    }

    private boolean haveOldFilesFewerCopies() {
        return report.waitingBytes() == 0 && report.chunkBytes() > 0
                && spare(Layout.copies(Location.SERVERS, chunkCopies)) < spare(layout());
    }

    private String safety() {
        return switch (state()) {
            case UNREADABLE -> unreadable();
            case DEGRADED -> report.unchecked() > 0 ? "Their copies are being checked after a restore."
                    : isIncomplete() ? "Some lack a copy or piece until the storage that failed is back or replaced."
                    : "A damaged piece was found, so all pieces in the same storage are being checked.";
            case UNKNOWN -> "The servers have yet to check that all copies are there.";
            case UNPROTECTED -> unprotected();
            case SAFE -> (haveOldFilesFewerCopies() ? "All files" : "They") + " survive the loss of any "
                    + (survivedLosses() == 1 ? "one " + noun() : survivedLosses() + " " + noun() + "s") + ".";
        };
    }

    private String unreadable() {
        if (isObjectStoreAway()) {
            return "Large files cannot be read until the object store works again.";
        }
        return report.lost() > 0 ? "Some came back from a backup, but their bytes are gone."
                : "Some cannot be read until the storage that failed works again.";
    }

    private String unprotected() {
        if (spare(layout()) > 0) {
            return "Some files have no spare copy.";
        }
        boolean isOnLoneServer = servers == 1 && layout().location() == Location.SERVERS;
        if (isOnLoneServer && policy.layout().isInObjectStore()) {
            return "If this server fails, only a backup restores your files, also the large ones.";
        }
        return isOnLoneServer ? "If this server fails, only a backup restores them."
                : "Losing one " + noun() + " loses files.";
    }

    /** The number of stores that the least protected file may lose; in an empty space, what the policy promises. */
    public int survivedLosses() {
        Stream<Layout> pieces = report.layouts().stream().filter(layout -> !layout.isInObjectStore());
        Stream<Layout> chunks = Stream.of(Layout.copies(Location.SERVERS, chunkCopies))
                .filter(_ -> report.chunkBytes() > 0);
        return Stream.concat(chunks, pieces).mapToInt(this::spare).min().orElse(spare(layout()));
    }

    private int spare(Layout layout) {
        return layout.requiredPieces(servers) - layout.data();
    }

    private String place(Location location) {
        return switch (location) {
            case SERVERS -> servers == 1 ? "on this server" : "on the servers";
            case MEMBERS -> "on your computers";
            case CLOUDS -> "in your cloud storage";
            case EXTERNAL -> "on your computers and in your cloud storage";
            case OBJECT_STORE -> "in the object store";
        };
    }

    private String noun() {
        return switch (layout().location()) {
            case SERVERS -> "server";
            case MEMBERS -> "computer";
            case CLOUDS -> "cloud";
            case EXTERNAL -> "place";
            case OBJECT_STORE -> "store";
        };
    }
}
