package apidrive.legacy.cloudstrype.files;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.Location;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Route;

/**
 * The array service or the cloud service: stores chunks on the user's desktop members or in the user's clouds. A chunk
 * gets its name only after all its copies are stored, so a failed request neither leaves nor replaces a chunk.
 *
 * @param service {@code array} or {@code cloud}
 */
record StoreChunkRoutes(FilesParts parts, FileBytes transfers, String service, Location location) {
    private static final int DEFAULT_COPIES = 1;  // as in Cloudstrype

    List<Route> routes() {
        // Cloudstrype's documentation puts chunks at the service's root, but its code puts them below /chunk.
        String root = "/api/" + service + "(?:/chunk)?";
        String chunk = root + "/(?!chunk/?$)([\\w-]{1,128})";
        return List.of(
                Route.of("POST PUT", root, call -> store(call, UUID.randomUUID().toString())),
                Route.of("POST PUT", chunk, call -> store(call, call.group(1))),
                Route.of("GET", chunk, call -> transfers.downloadChunk(call, path(call, call.group(1)))),
                Route.of("DELETE", chunk, this::delete));
    }

    private Answer store(Call call, String id) throws IOException {
        FilePath unfinished = path(call, UUID.randomUUID() + ".unfinished");
        UploadBody body = UploadBody.multipartOrRaw(call);
        Layout layout = Layout.copies(location, body.durability().copies().orElse(DEFAULT_COPIES));
        parts.storage().requireStores(call.account(), layout, call.caller());
        FileVersion version = transfers.upload(call, unfinished, body).current();
        try {
            moveToStores(unfinished.space(), version, layout);
            parts.drive(call).move(unfinished, path(call, id), Precondition.NONE, true);
        } catch (RuntimeException e) {
            try {
                parts.drive(call).delete(unfinished, Precondition.NONE, false);
            } catch (RuntimeException gone) {  // a move with an unknown outcome may have happened
                e.addSuppressed(gone);
            }
            throw e;
        }
        return call.answer(201, new Document().with("chunk_id", id).with("replicas", layout.pieces()));
    }

    /** Replaces the error, which may come from a shared store and name its address. */
    private void moveToStores(String space, FileVersion version, Layout layout) {
        try {
            parts.mover().moveNow(space, version, layout);
        } catch (ProblemException e) {
            throw e.problem() != STORE_UNAVAILABLE ? e : STORE_UNAVAILABLE.because("too few "
                    + location.description() + " are reachable and have free space; the chunk needs "
                    + layout.pieces(), e);
        }
    }

    private Answer delete(Call call) {
        parts.drive(call).delete(path(call, call.group(1)), Precondition.NONE, false);
        return Answer.of(204);
    }

    private FilePath path(Call call, String name) {
        return FilePath.parse(call.account(), Locator.HIDDEN_FOLDER + service + "/" + name);
    }
}
