package apidrive.piece.cloud;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.store.StoreUsage;
import org.apache.hc.core5.http.HttpStatus;

/** Stores each piece as the file {@code apidrive-STORE/KEY} in the app's folder, by the Dropbox API v2. */
record DropboxStore(ProviderApi api) implements AccountStore {
    @Override
    public void put(UUID key, byte[] data) {
        CloudReply reply = api.send(content("upload", path(key).with("mode", "overwrite").with("mute", true))
                .withBody(CloudRequest.BYTES_TYPE, data));
        if (isError(reply, "path/insufficient_space")) {
            throw reply.full();
        }
        Json.ofSuccess(reply).requireSizeOf(data);
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        CloudReply reply = api.send(content("download", path(key)));
        return isError(reply, "path/not_found") ? Optional.empty() : Optional.of(reply.piece());
    }

    @Override
    public void delete(UUID key) {
        CloudReply reply = call("files/delete_v2", path(key));
        if (!isError(reply, "path_lookup/not_found")) {
            Json.ofSuccess(reply).object("metadata").required("name");
        }
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        PieceNames.list(this::page, pages);
        return true;
    }

    @Override
    public StoreUsage usage() {
        Json usage = call("users/get_space_usage");
        Json allocation = usage.object("allocation");
        // The allocation of a team has the use of all its members.
        return new StoreUsage(allocation.number("allocated").filter(bytes -> bytes > 0),
                allocation.number("used").or(() -> usage.number("used")).orElseThrow(usage.reply()::unexpected));
    }

    @Override
    public Profile profile() {
        Json account = call("users/get_current_account");
        return new Profile(account.id("account_id"), account.object("name").text("display_name"),
                account.text("email"));
    }

    private PieceNames.Page page(Optional<String> cursor) {
        CloudReply reply = cursor.isPresent()
                ? call("files/list_folder/continue", new Document().with("cursor", cursor.get()))
                : call("files/list_folder", new Document().with("path", "/" + api.folder()));
        if (cursor.isEmpty() && isError(reply, "path/not_found")) {
            return new PieceNames.Page(List.of(), Optional.empty());
        }
        Json page = Json.ofSuccess(reply);
        return new PieceNames.Page(page.array("entries").stream().filter(entry -> entry.has(".tag", "file"))
                .map(entry -> entry.required("name")).toList(),
                page.has("has_more", true) ? Optional.of(page.required("cursor")) : Optional.empty());
    }

    private Document path(UUID key) {
        return new Document().with("path", "/" + api.folder() + "/" + key);
    }

    private CloudRequest content(String route, Document argument) {
        return CloudRequest.of("POST", api.url(Endpoint.CONTENT) + "/files/" + route)
                .with("Dropbox-API-Arg", Format.toJson(argument));
    }

    private CloudReply call(String route, Document argument) {
        return api.send(api.request("POST", "/" + route).withJson(argument));
    }

    private Json call(String route) {
        return Json.ofSuccess(api.send(api.request("POST", "/" + route)));
    }

    /** Dropbox reports the errors of a route as 409, with a summary whose end may change. */
    private static boolean isError(CloudReply reply, String summary) {
        return reply.status() == HttpStatus.SC_CONFLICT
                && Json.of(reply).text("error_summary").orElse("").startsWith(summary);
    }
}
