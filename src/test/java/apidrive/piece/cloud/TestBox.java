package apidrive.piece.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.piece.cloud.TestServer.Call;

/** The Box API 2.0. Files are named by their ids. */
final class TestBox extends TestProvider {
    private static final Pattern ID = Pattern.compile("(?<=/)\\d+");

    private record Item(Account account, String parent, String name) {
    }

    private final Map<String, Item> items = new TreeMap<>();
    private int lastId;

    TestBox() {
        super(Provider.BOX, true, Map.of("scope", "root_readwrite"));
    }

    /** Deletes all files and folders of an account. */
    synchronized void clear(Account account) {
        items.values().removeIf(item -> item.account() == account);
        account.files.clear();
    }

    @Override
    void answer(Call call, Account account) throws IOException {
        String id = ID.matcher(call.route()).results().map(found -> found.group()).findFirst().orElse(null);
        if (id != null && (!items.containsKey(id) || items.get(id).account() != account)) {
            error(call, 404, "not_found");
            return;
        }
        switch (ID.matcher(call.route()).replaceAll("ID")) {
            case "GET /api/users/me" -> call.json(200,
                    "{'id':'%s','name':'Ada L.','login':'%s','space_amount':%s,'space_used':%d}", account.uid,
                    account.email, (double) account.capacity, account.used());
            case "POST /api/folders" -> createFolder(call, item(account, call.body()));
            case "GET /api/folders/ID/items" -> list(call, id, call.query("marker"));
            case "OPTIONS /api/files/content" -> {
                if (accepts(call, item(account, call.body()), 0)) {
                    call.json(200, "{'upload_url':'%s/content/files/content','upload_token':null}", url());
                }
            }
            case "POST /content/files/content" -> upload(call, account, parts(call, "multipart/form-data"));
            case "GET /api/files/ID/content" -> redirectTo(call, account.files.get(id));
            case "DELETE /api/files/ID" -> {
                items.remove(id);
                account.files.remove(id);
                call.answer(204);
            }
            default -> error(call, 405, "method_not_allowed");
        }
    }

    /** For a folder, the conflicts are an array. */
    private void createFolder(Call call, Item folder) throws IOException {
        if (find(folder).isPresent()) {
            call.json(409, "{'code':'item_name_in_use','context_info':{'conflicts':[{'type':'folder','id':'%s'}]}}",
                    find(folder).get());
        } else {
            call.json(201, "{'type':'folder','id':'%s'}", add(folder));
        }
    }

    private void upload(Call call, Account account, List<byte[]> parts) throws IOException {
        Item file = item(account, parts.get(0));
        if (accepts(call, file, parts.get(1).length)) {
            account.files.put(add(file), parts.get(1));
            call.json(201, "{'total_count':1,'entries':[{'type':'file','size':%d}]}", parts.get(1).length);
        }
    }

    /** Answers with an error unless the file can be uploaded. For a file, the conflict is one object. */
    private boolean accepts(Call call, Item file, int size) throws IOException {
        if (!items.containsKey(file.parent())) {
            error(call, 404, "not_found");
        } else if (!file.account().hasRoom(size)) {
            error(call, 403, "storage_limit_exceeded");
        } else if (find(file).isPresent()) {
            call.json(409, "{'code':'item_name_in_use','context_info':{'conflicts':{'type':'file','id':'%s'}}}",
                    find(file).get());
        } else {
            return true;
        }
        return false;
    }

    private void list(Call call, String folder, String marker) throws IOException {
        assertThat(call.query("usemarker")).isEqualTo("true");
        List<String> ids = items.keySet().stream().filter(id -> items.get(id).parent().equals(folder)).toList();
        call.json(200, "{'entries':["
                + page(ids, marker, id -> "{'type':'file','id':'" + id + "','name':'" + items.get(id).name() + "'}")
                + "],'next_marker':" + nextCursor(ids, marker).map(next -> "'" + next + "'").orElse("null") + "}");
    }

    private String add(Item item) {
        String id = Integer.toString(++lastId);
        items.put(id, item);
        return id;
    }

    private Optional<String> find(Item item) {
        return items.keySet().stream().filter(id -> items.get(id).equals(item)).findFirst();
    }

    private static Item item(Account account, byte[] json) {
        Document attributes = Format.JSON.readDocument(json);
        return new Item(account, attributes.get("parent", Document.class).orElseThrow().text("id").orElseThrow(),
                attributes.text("name").orElseThrow());
    }

    private static void error(Call call, int status, String code) throws IOException {
        call.json(status, "{'type':'error','status':%d,'code':'%s','message':'text of a stranger'}", status, code);
    }
}
