package apidrive.api.storage;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.StorageReport;
import apidrive.directory.features.store.Store;
import apidrive.piece.StorageStatus;

/**
 * Writes the status of spaces and stores as JSON. Settings and errors may reveal addresses and user names, so they are
 * only for the owners of a store and for administrators.
 */
final class StatusDocuments {
    private static final String HIDDEN_ERROR = "a server or shared store failed; an administrator can see why";

    private StatusDocuments() {
    }

    static Document space(String name, StorageStatus status, Caller caller) {
        StorageReport report = status.report();
        return new Document().with("Space", name).with("State", LowerCase.of(status.state().name()))
                .with("Summary", status.summary()).with("Policy", PolicyDocuments.write(status.policy()))
                .with("ChunkBytes", report.chunkBytes()).with("InlineBytes", report.inlineBytes())
                .with("MovedBytes", report.movedBytes()).with("WaitingBytes", report.waitingBytes())
                .with("DegradedStripes", report.degraded()).with("UnreadableStripes", report.unreadable())
                .with("Servers", status.servers()).with("SurvivedLosses", status.survivedLosses())
                .with("HasLostFiles", report.lost() > 0).with("LacksStores", status.shortage().isPresent())
                .with("Error", error(status, caller).orElse(null)).with("Stores", stores(report.stores(), caller));
    }

    static List<Document> stores(List<StorageReport.Share> shares, Caller caller) {
        return shares.stream().map(share -> store(share, caller)).toList();
    }

    static Document store(StorageReport.Share share, Caller caller) {
        Store store = share.store();
        Document document = new Document().with("Id", store.id().toString()).with("Name", store.name())
                .with("Kind", store.address().kind().text()).with("IsShared", store.space().isEmpty())
                .with("State", state(store))
                .with("FailingSince", store.failure().map(Store.Failure::since).orElse(null))
                .with("Capacity", store.usage().capacity().orElse(null)).with("Used", store.usage().used())
                .with("Pieces", share.pieces()).with("Bytes", share.bytes());
        if (!isManagedBy(store, caller)) {
            return document;
        }
        Document settings = new Document();
        new TreeMap<>(store.address().settings()).forEach(settings::with);
        return document.with("Zone", store.zone()).with("Settings", settings)
                .with("Error", store.failure().map(Store.Failure::error).orElse(null));
    }

    private static String state(Store store) {
        if (store.isDraining()) {
            return "removing";
        }
        return store.failure().isPresent() ? "failing" : "working";
    }

    /** The error of a move may come from any store that the space reads from or writes to. */
    private static Optional<String> error(StorageStatus status, Caller caller) {
        boolean isVisible = status.report().stores().stream()
                .filter(share -> share.pieces() > 0
                        || status.policy().layout().location().includes(share.store().address().kind()))
                .allMatch(share -> isManagedBy(share.store(), caller));
        return status.shortage().or(() -> status.report().error().map(error -> isVisible ? error : HIDDEN_ERROR));
    }

    /** A report contains no store of another space. */
    private static boolean isManagedBy(Store store, Caller caller) {
        return store.space().isPresent() || caller.isAdministrator();
    }
}
