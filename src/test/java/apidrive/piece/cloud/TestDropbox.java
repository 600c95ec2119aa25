package apidrive.piece.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.piece.cloud.TestServer.Call;

/** The Dropbox API v2. Files are named by their paths. */
final class TestDropbox extends TestProvider {
    TestDropbox() {
        super(Provider.DROPBOX, false, Map.of("token_access_type", "offline"));
    }

    @Override
    void answer(Call call, Account account) throws IOException {
        switch (call.route()) {
            case "POST /api/users/get_current_account" -> call.json(200,
                    "{'account_id':'%s','name':{'display_name':'Ada L.'},'email':'%s'}", account.uid, account.email);
            case "POST /api/users/get_space_usage" -> call.json(200,
                    "{'used':%d,'allocation':{'.tag':'individual','allocated':%d}}", account.used(), account.capacity);
            case "POST /content/files/upload" -> upload(call, account, argument(call));
            case "POST /content/files/download" -> download(call, account.files.get(path(argument(call))));
            case "POST /api/files/delete_v2" -> delete(call, account, path(Format.JSON.readDocument(call.body())));
            case "POST /api/files/list_folder" ->
                    list(call, account, path(Format.JSON.readDocument(call.body())), "0");
            case "POST /api/files/list_folder/continue" -> {
                String[] cursor = Format.JSON.readDocument(call.body()).text("cursor").orElseThrow().split(" ");
                list(call, account, cursor[0], cursor[1]);
            }
            default -> call.answer(400);
        }
    }

    private static void upload(Call call, Account account, Document argument) throws IOException {
        if (!CloudRequest.BYTES_TYPE.equals(call.request().getContentType())) {
            call.answer(400);
        } else if (!account.hasRoom(call.body().length)) {
            error(call, "path/insufficient_space");
        } else if (account.files.containsKey(path(argument)) && !argument.members().containsValue("overwrite")) {
            error(call, "path/conflict/file");
        } else {
            account.files.put(path(argument), call.body());
            call.json(200, "{'path_display':'%s','size':%d}", path(argument), call.body().length);
        }
    }

    private static void download(Call call, byte[] bytes) throws IOException {
        if (bytes == null) {
            error(call, "path/not_found");
        } else {
            call.with("Dropbox-API-Result", "{}").answer(200, CloudRequest.BYTES_TYPE, bytes);
        }
    }

    private static void delete(Call call, Account account, String path) throws IOException {
        if (account.files.remove(path) == null) {
            error(call, "path_lookup/not_found");
        } else {
            call.json(200, "{'metadata':{'.tag':'file','name':'%s'}}", path.substring(path.lastIndexOf('/') + 1));
        }
    }

    private static void list(Call call, Account account, String folder, String cursor) throws IOException {
        List<String> names = account.files.keySet().stream().filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1)).toList();
        Optional<Integer> next = nextCursor(names, cursor);
        if (names.isEmpty()) {
            error(call, "path/not_found");
        } else {
            call.json(200, "{'entries':[" + page(names, cursor, name -> "{'.tag':'file','name':'" + name + "'}")
                    + "],'cursor':'%s %d','has_more':%s}", folder, next.orElse(names.size()), next.isPresent());
        }
    }

    private static Document argument(Call call) {
        return Format.JSON.readDocument(call.request().getHeader("Dropbox-API-Arg").getBytes(UTF_8));
    }

    private static String path(Document argument) {
        return argument.text("path").orElseThrow();
    }

    private static void error(Call call, String summary) throws IOException {
        call.json(409, "{'error_summary':'%s/..','error':{'.tag':'%s'}}", summary, summary.split("/")[0]);
    }
}
