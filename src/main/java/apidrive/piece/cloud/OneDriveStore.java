package apidrive.piece.cloud;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.directory.features.store.StoreUsage;
import org.apache.hc.core5.http.HttpStatus;

/** Stores each piece as the file {@code apidrive-STORE/KEY} in the app's folder, by Microsoft Graph v1.0. */
record OneDriveStore(ProviderApi api) implements AccountStore {
    private static final String APP_FOLDER = "/me/drive/special/approot";

    /** OneDrive creates missing folders, and replaces an existing file. */
    @Override
    public void put(UUID key, byte[] data) {
        Json.ofSuccess(api.send(CloudRequest.of("PUT", api.url(Endpoint.CONTENT) + file(key) + ":/content")
                .withBody(CloudRequest.BYTES_TYPE, data))).requireSizeOf(data);
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        CloudReply reply = api.send(api.request("GET", file(key) + ":/content"));
        return isMissing(reply) ? Optional.empty() : Optional.of(api.download(reply));
    }

    @Override
    public void delete(UUID key) {
        CloudReply reply = api.send(api.request("DELETE", file(key)));
        if (reply.status() != HttpStatus.SC_NO_CONTENT && !isMissing(reply)) {
            throw reply.unexpected();
        }
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        PieceNames.list(this::page, pages);
        return true;
    }

    /** With access to its own folder only, an app may be denied the quota of the drive. */
    @Override
    public StoreUsage usage() {
        CloudReply reply = api.send(api.request("GET", "/me/drive"));
        boolean isDenied = reply.status() == HttpStatus.SC_FORBIDDEN;
        Json item = Json.ofSuccess(isDenied ? api.send(api.request("GET", APP_FOLDER)) : reply);
        item.required("id");
        Json quota = item.object("quota");
        Optional<Long> total = quota.number("total").filter(bytes -> bytes > 0);
        // Unlike "used", the difference includes the recycle bin and mail attachments.
        Optional<Long> used = total.flatMap(bytes -> quota.number("remaining").map(rest -> Math.max(0, bytes - rest)));
        return new StoreUsage(total, used.or(() -> quota.number("used")).orElse(0L));
    }

    @Override
    public Profile profile() {
        Json user = Json.ofSuccess(api.send(api.request("GET", "/me")));
        return new Profile(user.id("id"), user.text("displayName"),
                user.text("mail").or(() -> user.text("userPrincipalName")));
    }

    private PieceNames.Page page(Optional<String> link) {
        CloudReply reply = api.send(link.map(url -> CloudRequest.of("GET", url)).orElseGet(() -> api.request("GET",
                APP_FOLDER + ":/" + api.folder() + ":/children?$select=name&$top=" + PieceNames.PAGE_SIZE)));
        if (link.isEmpty() && isMissing(reply)) {
            return new PieceNames.Page(List.of(), Optional.empty());
        }
        Json page = Json.ofSuccess(reply);
        Optional<String> next = page.text("@odata.nextLink");
        if (next.isPresent() && !isInApi(next.get())) {
            throw reply.failure("links to a next page that must not get the token");
        }
        return new PieceNames.Page(page.array("value").stream().map(item -> item.required("name")).toList(), next);
    }

    private boolean isInApi(String url) {
        return url.startsWith(api.url(Endpoint.API) + "/") && CloudRequest.parseUrl(url).isPresent();
    }

    private String file(UUID key) {
        return APP_FOLDER + ":/" + api.folder() + "/" + key;
    }

    private static boolean isMissing(CloudReply reply) {
        return reply.status() == HttpStatus.SC_NOT_FOUND && Json.of(reply).object("error").has("code", "itemNotFound");
    }
}
