package apidrive.bench.race;

import java.nio.file.Path;

import apidrive.bench.client.Signer;
import apidrive.common.wire.Document;

/** A node that keeps its large files in the bucket of another entrant, with which it shares the processors. */
final class NodeWithObjectStore extends ApiDrive {
    private final OtherServer store;

    NodeWithObjectStore(String name, OtherServer store, Path parent, Path war, RaceOptions options) {
        super(name, parent, war, options);
        this.store = store;
    }

    @Override
    void start() throws Exception {
        super.start();
        Document settings = new Document().with("Url", "http://127.0.0.1:" + store.port).with("Bucket", BUCKET)
                .with("Region", Signer.REGION).with("AccessKey", store.key.key())
                .with("SecretKey", store.key.secret());
        retry(() -> accounts().putAsAdministrator("/api/drive/storage/object-store", settings));  // it starts too
    }

    @Override
    String flushes() {
        return "the name, and what the store flushes";
    }
}
