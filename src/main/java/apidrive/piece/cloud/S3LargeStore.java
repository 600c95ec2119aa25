package apidrive.piece.cloud;

import static org.apache.hc.core5.http.HttpStatus.SC_REQUESTED_RANGE_NOT_SATISFIABLE;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.directory.features.store.StoreAddress;
import apidrive.piece.large.LargeStore;
import com.google.common.collect.Iterables;

/** The object store of the drive: an {@link S3Store} whose pieces are too large for the memory. */
final class S3LargeStore extends S3Store implements LargeStore {
    S3LargeStore(CloudHttp http, StoreAddress address, Supplier<Map<String, String>> secrets) {
        super(http, address, secrets);
    }

    @Override
    public void put(UUID key, Body body) {
        client.put(prefix + key, body);
    }

    @Override
    public String beginUpload(UUID key) {
        return client.beginUpload(prefix + key);
    }

    @Override
    public String putPart(UUID key, String upload, int number, Body body) {
        return client.put(S3Client.uploadPath(prefix + key, upload) + "&partNumber=" + number, body);
    }

    @Override
    public void completeUpload(UUID key, String upload, List<String> tags) {
        client.completeUpload(prefix + key, upload, tags);
    }

    @Override
    public Optional<InputStream> read(UUID key, int from, int to) {
        CloudHttp.Download answer =
                client.download(client.request("GET", prefix + key).with("Range", "bytes=" + from + "-" + (to - 1)));
        CloudReply reply = answer.reply();
        if (answer.bytes().isEmpty() && !S3Client.isMissing(reply)
                && reply.status() != SC_REQUESTED_RANGE_NOT_SATISFIABLE) {
            throw S3Client.failure(reply);
        }
        return answer.bytes();
    }

    @Override
    public Keys keysAfter(UUID after) {
        List<UUID> keys = new ArrayList<>();
        String last = prefix + after;
        boolean hasMore = true;
        while (keys.isEmpty() && hasMore) {  // a page may have only objects that others have put there
            Xml page = client.listAfter(prefix, last);
            keys.addAll(PieceNames.keys(names(page)));
            String next = Iterables.getLast(page.texts("Key"), last);
            hasMore = page.texts("IsTruncated").contains("true") && next.compareTo(last) > 0;
            last = next;
        }
        return new Keys(keys, hasMore);
    }

    /** The parts of an upload that a crash has interrupted take room, but appear in no listing of objects. */
    @Override
    public void delete(UUID key) {
        for (String upload : client.unfinishedUploads(prefix + key)) {
            client.abortUpload(prefix + key, upload);
        }
        super.delete(key);
    }
}
