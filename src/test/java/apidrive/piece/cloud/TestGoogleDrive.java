package apidrive.piece.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.piece.cloud.TestServer.Call;

/** The Google Drive API v3. Files are named by their ids. The first page of each search is empty, as it may be. */
final class TestGoogleDrive extends TestProvider {
    private static final String FILE = "/api/drive/v3/files/";

    /** A file, with the two queries that find it. */
    private record File(String name, Set<String> queries) {
    }

    private final Map<String, File> files = new HashMap<>();
    volatile boolean isSearchIncomplete;
    volatile boolean lacksDriveScope;

    TestGoogleDrive() {
        super(Provider.GOOGLE, false, Map.of("access_type", "offline", "prompt", "consent"));
    }

    /** Stores each file of an account a second time, with the same name. */
    synchronized void duplicateFiles(Account account) {
        Map.copyOf(account.files).forEach((id, bytes) -> {
            files.put(id + "-copy", files.get(id));
            account.files.put(id + "-copy", bytes);
        });
    }

    @Override
    void answer(Call call, Account account) throws IOException {
        String path = call.request().getRequestURI();
        if (lacksDriveScope && path.contains("/drive/")) {
            error(call, 403, "insufficientPermissions");
        } else if (path.startsWith(FILE)) {
            file(call, account, path.substring(FILE.length()));
        } else {
            switch (call.route()) {
                case "GET /api/oauth2/v3/userinfo" ->
                        call.json(200, "{'sub':'%s','name':'Ada L.','email':'%s'}", account.uid, account.email);
                case "GET /api/drive/v3/about" ->
                        call.json(200, "{'storageQuota':{'limit':'%d','usage':'%d'}}", account.capacity,
                                account.used());
                case "GET /api/drive/v3/files" -> search(call, account, call.query("pageToken"));
                case "POST /content/drive/v3/files" -> upload(call, account, parts(call, "multipart/related"));
                default -> call.answer(404);
            }
        }
    }

    private static void file(Call call, Account account, String id) throws IOException {
        if (!account.files.containsKey(id)) {
            error(call, 404, "notFound");
        } else if (call.route().startsWith("DELETE")) {
            account.files.remove(id);
            call.answer(204);
        } else {
            assertThat(call.query("alt")).isEqualTo("media");
            call.answer(200, CloudRequest.BYTES_TYPE, account.files.get(id));
        }
    }

    private void upload(Call call, Account account, List<byte[]> parts) throws IOException {
        Document metadata = Format.JSON.readDocument(parts.get(0));
        String name = metadata.text("name").orElseThrow();
        String store = metadata.get("appProperties", Document.class).orElseThrow().text("store").orElseThrow();
        String id = UUID.randomUUID().toString();
        if (!metadata.get("parents").equals(Optional.of(List.of("appDataFolder")))) {
            error(call, 403, "insufficientPermissions");
        } else if (!account.hasRoom(parts.get(1).length)) {
            error(call, 403, "storageQuotaExceeded");
        } else {
            files.put(id, new File(name,
                    Set.of("name = '" + name + "'", "appProperties has { key='store' and value='" + store + "' }")));
            account.files.put(id, parts.get(1));
            call.json(200, "{'size':'%d'}", parts.get(1).length);
        }
    }

    private void search(Call call, Account account, String cursor) throws IOException {
        assertThat(call.query("spaces")).isEqualTo("appDataFolder");
        List<String> ids = account.files.keySet().stream().filter(files::containsKey)
                .filter(id -> files.get(id).queries().contains(call.query("q"))).toList();
        if (cursor == null) {
            call.json(200, "{'nextPageToken':'0','incompleteSearch':%s,'files':[]}", isSearchIncomplete);
        } else {
            call.json(200, "{" + nextCursor(ids, cursor).map(next -> "'nextPageToken':'" + next + "',").orElse("")
                    + "'files':["
                    + page(ids, cursor, id -> "{'id':'" + id + "','name':'" + files.get(id).name() + "'}") + "]}");
        }
    }

    private static void error(Call call, int status, String reason) throws IOException {
        call.json(status, "{'error':{'code':%d,'errors':[{'domain':'global','reason':'%s'}]}}", status, reason);
    }
}
