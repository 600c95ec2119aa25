package apidrive.piece.cloud;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.store.StoreUsage;
import com.github.benmanes.caffeine.cache.Cache;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Stores each piece as the file {@code apidrive-STORE/KEY}, by the Box API 2.0. Box knows files by id, and its search
 * is minutes behind. So this class finds an id by asking for the name: the refusal of a name in use contains the id.
 *
 * @param folderIds the ids of the stores' folders, as far as this node has looked them up
 */
record BoxStore(ProviderApi api, Cache<UUID, String> folderIds) implements AccountStore {
    private static final String ROOT_FOLDER = "0";
    private static final String FULL = "storage_limit_exceeded";

    @Override
    public void put(UUID key, byte[] data) {
        CloudReply reply = upload(key, data);
        Optional<String> existing = conflict(reply);
        if (existing.isPresent()) {
            if (Arrays.equals(data, download(existing.get()).orElse(null))) {
                return;
            }
            deleteFile(existing.get());
            reply = upload(key, data);
        }
        if (isError(reply, FULL)) {
            throw reply.full();
        }
        Json.ofSuccess(reply).array("entries").stream().findFirst().orElseThrow(reply::unexpected).requireSizeOf(data);
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        return find(key).flatMap(this::download);
    }

    @Override
    public void delete(UUID key) {
        find(key).ifPresent(this::deleteFile);
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        PieceNames.list(cursor -> page(cursor, item -> Optional.of(item.required("name"))), pages);
        return true;
    }

    @Override
    public StoreUsage usage() {
        Json user = user();
        return new StoreUsage(user.number("space_amount"),
                user.number("space_used").orElseThrow(user.reply()::unexpected));
    }

    @Override
    public Profile profile() {
        Json user = user();
        return new Profile(user.id("id"), user.text("name"), user.text("login"));
    }

    private Json user() {
        return Json.ofSuccess(api.send(api.request("GET", "/users/me")));
    }

    private CloudReply upload(UUID key, byte[] data) {
        return sendInFolder(folder -> new Multipart()
                .add("Content-Disposition: form-data; name=\"attributes\"",
                        Format.JSON.write(item(key.toString(), folder)))
                .add("Content-Disposition: form-data; name=\"file\"; filename=\"" + key + "\"", data)
                .asBodyOf(CloudRequest.of("POST", api.url(Endpoint.CONTENT) + "/files/content"), "form-data"));
    }

    /** Returns the id of a piece's file, by the preflight check of an upload. */
    private Optional<String> find(UUID key) {
        CloudReply reply = sendInFolder(folder ->
                api.request("OPTIONS", "/files/content").withJson(item(key.toString(), folder)));
        if (isError(reply, FULL)) {  // the pieces of a full account must still be read and deleted
            List<String> ids = new ArrayList<>();
            PieceNames.readPages(cursor -> page(cursor, item -> Optional.of(item.id("id"))
                    .filter(_ -> item.has("name", key.toString()))), ids::addAll);
            return ids.stream().findFirst();
        }
        Optional<String> id = conflict(reply);
        if (id.isEmpty()) {
            Json.ofSuccess(reply).required("upload_url");
        }
        return id;
    }

    private Optional<byte[]> download(String id) {
        CloudReply reply = api.send(api.request("GET", "/files/" + id + "/content"));
        return isMissing(reply) ? Optional.empty() : Optional.of(api.download(reply));
    }

    /** Moves a file to the trash, which Box empties later. */
    private void deleteFile(String id) {
        CloudReply reply = api.send(api.request("DELETE", "/files/" + id));
        if (reply.status() != HttpStatus.SC_NO_CONTENT && !isMissing(reply)) {
            throw reply.unexpected();
        }
    }

    private PieceNames.Page page(Optional<String> marker, Function<Json, Optional<String>> select) {
        Json page = Json.ofSuccess(sendInFolder(folder -> api.request("GET", "/folders/" + folder
                + "/items?fields=name&usemarker=true&limit=" + PieceNames.PAGE_SIZE
                + marker.map(text -> "&marker=" + CloudRequest.encode(text)).orElse(""))));
        return new PieceNames.Page(page.array("entries").stream().map(select).flatMap(Optional::stream).toList(),
                page.text("next_marker"));
    }

    /** Sends a request that names the store's folder. If the user has deleted the folder, creates it again. */
    private CloudReply sendInFolder(Function<String, CloudRequest> request) {
        CloudReply reply = api.send(request.apply(folderId()));
        if (isMissing(reply)) {
            folderIds.invalidate(api.store());
            return api.send(request.apply(folderId()));
        }
        return reply;
    }

    private String folderId() {
        return folderIds.get(api.store(), _ -> {
            CloudReply reply = api.send(api.request("POST", "/folders").withJson(item(api.folder(), ROOT_FOLDER)));
            return conflict(reply).orElseGet(() -> Json.ofSuccess(reply).id("id"));
        });
    }

    private static Document item(String name, String parent) {
        return new Document().with("name", name).with("parent", new Document().with("id", parent));
    }

    /** Returns the id of the file or folder that already has the requested name. */
    private static Optional<String> conflict(CloudReply reply) {
        return isError(reply, "item_name_in_use") ? Json.of(reply).object("context_info").objects("conflicts")
                .stream().findFirst().map(item -> item.id("id")) : Optional.empty();
    }

    private static boolean isMissing(CloudReply reply) {
        return isError(reply, "not_found") || isError(reply, "trashed");
    }

    private static boolean isError(CloudReply reply, String code) {
        return reply.status() >= HttpStatus.SC_CLIENT_ERROR && Json.of(reply).has("code", code);
    }
}
