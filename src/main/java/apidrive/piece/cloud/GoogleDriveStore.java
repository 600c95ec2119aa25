package apidrive.piece.cloud;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.store.StoreUsage;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Stores each piece as the file {@code apidrive-STORE-KEY} in the hidden folder for app data, by the Drive API v3.
 * Names need not be unique in Drive. So a store has no folder, which two nodes could create twice, and a piece may
 * exist twice after an interrupted upload.
 */
record GoogleDriveStore(ProviderApi api) implements AccountStore {
    private static final String FILES = "/drive/v3/files";
    private static final String APP_FOLDER = "appDataFolder";

    @Override
    public void put(UUID key, byte[] data) {
        for (String id : find(key)) {
            if (Arrays.equals(data, download(id).orElse(null))) {
                return;
            }
            deleteFile(id);
        }
        Document file = new Document().with("name", prefix() + key).with("parents", List.of(APP_FOLDER))
                .with("mimeType", CloudRequest.BYTES_TYPE)
                .with("appProperties", new Document().with("store", api.store().toString()));
        CloudRequest upload =
                CloudRequest.of("POST", api.url(Endpoint.CONTENT) + FILES + "?uploadType=multipart&fields=size");
        Json.ofSuccess(send(new Multipart().add("Content-Type: " + Format.JSON_TYPE, Format.JSON.write(file))
                .add("Content-Type: " + CloudRequest.BYTES_TYPE, data).asBodyOf(upload, "related")))
                .requireSizeOf(data);
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        return find(key).stream().map(this::download).flatMap(Optional::stream).findFirst();
    }

    @Override
    public void delete(UUID key) {
        find(key).forEach(this::deleteFile);
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        PieceNames.list(cursor -> {
            Json page = search("appProperties has { key='store' and value='" + api.store() + "' }", cursor);
            return new PieceNames.Page(page.array("files").stream()
                    .map(file -> file.required("name").replace(prefix(), "")).toList(), page.text("nextPageToken"));
        }, pages);
        return true;
    }

    @Override
    public StoreUsage usage() {
        Json quota = Json.ofSuccess(send(api.request("GET", "/drive/v3/about?fields=storageQuota")))
                .object("storageQuota");
        return new StoreUsage(quota.number("limit"), quota.number("usage").orElseThrow(quota.reply()::unexpected));
    }

    @Override
    public Profile profile() {
        Json user = Json.ofSuccess(send(api.request("GET", "/oauth2/v3/userinfo")));
        return new Profile(user.id("sub"), user.text("name"), user.text("email"));
    }

    /** Returns the ids of the files of a piece. Any page of a search may be empty. */
    private List<String> find(UUID key) {
        List<String> ids = new ArrayList<>();
        PieceNames.readPages(cursor -> {
            Json page = search("name = '" + prefix() + key + "'", cursor);
            return new PieceNames.Page(page.array("files").stream().map(file -> file.id("id")).toList(),
                    page.text("nextPageToken"));
        }, ids::addAll);
        return ids;
    }

    private Optional<byte[]> download(String id) {
        CloudReply reply = send(api.request("GET", FILES + "/" + id + "?alt=media"));
        return isError(reply, "notFound") ? Optional.empty() : Optional.of(api.download(reply));
    }

    /** Deletes permanently, without the trash. */
    private void deleteFile(String id) {
        CloudReply reply = send(api.request("DELETE", FILES + "/" + id));
        if (reply.status() != HttpStatus.SC_NO_CONTENT && !isError(reply, "notFound")) {
            throw reply.unexpected();
        }
    }

    private Json search(String query, Optional<String> cursor) {
        Map<String, String> parameters = new HashMap<>(Map.of("spaces", APP_FOLDER, "q", query,
                "pageSize", Integer.toString(PieceNames.PAGE_SIZE),
                "fields", "nextPageToken,incompleteSearch,files(id,name)"));
        cursor.ifPresent(token -> parameters.put("pageToken", token));
        Json page = Json.ofSuccess(send(api.request("GET", FILES + "?" + CloudRequest.encode(parameters))));
        if (page.has("incompleteSearch", true)) {
            throw page.reply().failure("has not searched all files");
        }
        return page;
    }

    /** Google reports a full drive, rate limits and a missing scope all as 403. */
    private CloudReply send(CloudRequest request) {
        CloudReply reply = api.send(request);
        if (isError(reply, "storageQuotaExceeded") || isError(reply, "numChildrenInNonRootLimitExceeded")) {
            throw reply.full();
        }
        if (isError(reply, "rateLimitExceeded") || isError(reply, "userRateLimitExceeded")) {
            throw reply.failure("gets too many requests");
        }
        if (isError(reply, "insufficientPermissions")) {
            throw reply.failure("grants no access to the drive; connect the account again, and allow it");
        }
        return reply;
    }

    private String prefix() {
        return api.folder() + "-";
    }

    private static boolean isError(CloudReply reply, String reason) {
        return reply.status() >= HttpStatus.SC_CLIENT_ERROR && Json.of(reply).object("error").objects("errors")
                .stream().anyMatch(error -> error.has("reason", reason));
    }
}
