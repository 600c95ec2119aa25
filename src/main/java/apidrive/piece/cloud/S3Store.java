package apidrive.piece.cloud;

import static apidrive.piece.cloud.CloudHttp.MAX_ANSWER_BYTES;
import static apidrive.piece.cloud.CloudHttp.MAX_SHORT_ANSWER_BYTES;
import static org.apache.hc.core5.http.HttpStatus.SC_NO_CONTENT;
import static org.apache.hc.core5.http.HttpStatus.SC_OK;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;

/** Stores each piece as the object {@code apidrive-STORE/KEY} of an S3 bucket. */
class S3Store implements ByteStore {
    final S3Client client;
    final String prefix;

    S3Store(CloudHttp http, StoreAddress address, Supplier<Map<String, String>> secrets) {
        this.client = new S3Client(http, address.settings(), secrets);
        this.prefix = PieceNames.folder(address.id()) + "/";
    }

    @Override
    public void put(UUID key, byte[] data) {
        CloudReply reply =
                client.send(object("PUT", key).withBody(CloudRequest.BYTES_TYPE, data), MAX_SHORT_ANSWER_BYTES);
        if (reply.status() != SC_OK || reply.header("ETag").isEmpty() || reply.body().length > 0) {
            throw S3Client.failure(reply);
        }
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        CloudReply reply = client.send(object("GET", key), MAX_ANSWER_BYTES);
        if (S3Client.isMissing(reply)) {
            return Optional.empty();
        }
        if (reply.status() != SC_OK || reply.header("ETag").isEmpty()) {
            throw S3Client.failure(reply);
        }
        return Optional.of(reply.piece());
    }

    @Override
    public void delete(UUID key) {
        CloudReply reply = client.send(object("DELETE", key), MAX_SHORT_ANSWER_BYTES);
        if (reply.status() != SC_NO_CONTENT && !S3Client.isMissing(reply)) {
            throw S3Client.failure(reply);
        }
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        PieceNames.list(cursor -> page(cursor, PieceNames.PAGE_SIZE, MAX_ANSWER_BYTES), pages);
        return true;
    }

    /** S3 reports neither capacity nor use, so this only checks that the bucket can be listed. */
    @Override
    public StoreUsage usage() {
        page(Optional.empty(), 1, MAX_SHORT_ANSWER_BYTES);
        return new StoreUsage(Optional.empty(), 0);
    }

    /** Returns the names in a page of a listing, without the store's folder. */
    List<String> names(Xml page) {
        return page.texts("Key").stream().filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length())).toList();
    }

    private PieceNames.Page page(Optional<String> cursor, int size, int maxBytes) {
        Xml result = client.list(prefix, cursor, size, maxBytes);
        return new PieceNames.Page(names(result), S3Client.next(result));
    }

    private CloudRequest object(String method, UUID key) {
        return client.request(method, prefix + key);
    }
}
