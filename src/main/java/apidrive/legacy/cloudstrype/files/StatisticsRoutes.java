package apidrive.legacy.cloudstrype.files;

import java.util.ArrayList;
import java.util.List;

import apidrive.common.gate.RequestClass;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.directory.features.store.StorageReport;
import apidrive.directory.features.store.StoreKind;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Route;

/** The statistics of clouds. All servers together are one cloud, and each other store is one. */
record StatisticsRoutes(FilesParts parts) {
    List<Route> routes() {
        return List.of(
                Route.of("GET", "/api/v1/me/clouds", this::ownClouds),
                Route.open("GET", "/api/v1/clouds(?:/.*)?", this::publicClouds));
    }

    private Answer ownClouds(Call call) {
        RequestScope.admission(call.request()).moveTo(RequestClass.HEAVY);
        StorageReport report = parts.storage().status(call.account(), call.caller()).report();
        List<Document> clouds = new ArrayList<>();
        long used = report.chunkBytes() + report.inlineBytes();
        long chunks = report.chunks();
        for (StorageReport.Share share : report.stores()) {
            if (share.store().address().kind() == StoreKind.SERVER) {
                used += share.bytes();
                chunks += share.pieces();
            } else {
                clouds.add(cloud(share.store().name(), share.store().usage().capacity().orElse(0L), share.bytes(),
                        share.pieces()));
            }
        }
        long size = parts.spaces().usage(call.account()).quota()
                .orElseGet(() -> parts.slots().get().total() * Chunk.MAX_BYTES);
        clouds.add(0, cloud(EntryDocuments.PROVIDER, size, used, chunks));
        return call.ok(clouds);
    }

    /** Cloudstrype lists the storages of all users here. This list has only the totals of the servers. */
    private Answer publicClouds(Call call) {
        parts.authenticator().requireSignInUnlessPublic(call.request());
        NetworkSlots slots = parts.slots().get();
        return call.ok(List.of(cloud(EntryDocuments.PROVIDER, slots.total() * Chunk.MAX_BYTES,
                slots.used() * Chunk.MAX_BYTES, slots.used())));
    }

    private static Document cloud(String name, long size, long used, long chunks) {
        return new Document().with("name", name).with("size", size).with("used", used).with("chunks", chunks);
    }
}
