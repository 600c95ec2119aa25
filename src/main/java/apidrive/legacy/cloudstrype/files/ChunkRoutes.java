package apidrive.legacy.cloudstrype.files;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.Precondition;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Route;

/** The chunk service: stores bytes under a new random id. */
record ChunkRoutes(FilesParts parts, FileBytes transfers) {
    /** Cloudstrype's documentation puts chunks at the service's root, but its code puts them below {@code /chunk}. */
    private static final String SERVICE = "/api/chunk(?:/chunk)?";
    private static final String CHUNK = SERVICE + "/([0-9a-f-]{36})";

    List<Route> routes() {
        return List.of(
                Route.of("POST PUT", SERVICE, this::store),
                Route.of("GET", CHUNK + "(?:-raid1-\\d)?",
                        call -> transfers.downloadChunk(call, path(call, call.group(1)))),
                Route.of("DELETE", CHUNK, this::delete));
    }

    private Answer store(Call call) throws IOException {
        String id = UUID.randomUUID().toString();
        FilePath path = path(call, id);
        UploadBody body = UploadBody.multipartOrRaw(call);
        transfers.upload(call, path, body);
        return call.answer(201,
                new Document().with("chunk_id", id).with("replicas", body.durability().replicaIds(id)));
    }

    private Answer delete(Call call) {
        parts.drive(call).delete(path(call, call.group(1)), Precondition.NONE, false);
        return Answer.of(204);
    }

    private static FilePath path(Call call, String id) {
        return FilePath.parse(call.account(), Locator.HIDDEN_FOLDER + "chunks/" + id);
    }
}
