package apidrive.piece.cloud;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.piece.cloud.TestServer.Call;

/** OneDrive in Microsoft Graph v1.0. Files are named by their paths in the app's folder. */
final class TestOneDrive extends TestProvider {
    private static final Pattern ITEM = Pattern.compile("(\\w+) /\\w+/me/drive/special/approot:/([^:]+)(.*)");

    volatile boolean deniesQuota;
    /** The server to which the link to a next page leads. */
    volatile String nextPageServer = url();

    TestOneDrive() {
        super(Provider.ONEDRIVE, true, Map.of("scope", "offline_access User.Read Files.ReadWrite.AppFolder"));
    }

    @Override
    void answer(Call call, Account account) throws IOException {
        Matcher item = ITEM.matcher(call.route());
        switch (item.matches() ? item.group(1) + item.group(3) : call.route()) {
            case "GET /api/me" -> call.json(200,
                    "{'id':'%s','displayName':'Ada L.','mail':null,'userPrincipalName':'%s'}", account.uid,
                    account.email);
            case "GET /api/me/drive" -> drive(call, account);
            case "GET /api/me/drive/special/approot" -> call.json(200, "{'id':'A!1','folder':{}}");
            case "PUT:/content" -> upload(call, account, item.group(2));
            case "GET:/children" -> list(call, account, item.group(2) + "/");
            case "GET:/content", "DELETE" -> file(call, account, item.group(2));
            default -> error(call, 400, "invalidRequest");
        }
    }

    private void drive(Call call, Account account) throws IOException {
        if (deniesQuota) {
            error(call, 403, "accessDenied");
        } else {
            call.json(200, "{'id':'A','quota':{'total':%d,'used':%d,'remaining':%d}}", account.capacity,
                    account.used(), Math.max(0, account.capacity - account.used()));
        }
    }

    private static void upload(Call call, Account account, String path) throws IOException {
        if (account.hasRoom(call.body().length)) {
            int status = account.files.put(path, call.body()) == null ? 201 : 200;
            call.json(status, "{'id':'A!2','size':%d,'file':{}}", call.body().length);
        } else {
            error(call, 507, "quotaLimitReached");
        }
    }

    private void file(Call call, Account account, String path) throws IOException {
        if (!account.files.containsKey(path)) {
            error(call, 404, "itemNotFound");
        } else if (call.route().startsWith("GET")) {
            redirectTo(call, account.files.get(path));
        } else {
            account.files.remove(path);
            call.answer(204);
        }
    }

    private void list(Call call, Account account, String folder) throws IOException {
        List<String> names = account.files.keySet().stream().filter(path -> path.startsWith(folder))
                .map(path -> path.substring(folder.length())).toList();
        String cursor = call.query("$skiptoken");
        String link = nextCursor(names, cursor).map(next -> ",'@odata.nextLink':'" + nextPageServer
                + call.request().getRequestURI() + "?$skiptoken=" + next + "'").orElse("");
        if (names.isEmpty()) {
            error(call, 404, "itemNotFound");
        } else {
            call.json(200, "{'value':[" + page(names, cursor, name -> "{'name':'" + name + "'}") + "]" + link + "}");
        }
    }

    private static void error(Call call, int status, String code) throws IOException {
        call.json(status, "{'error':{'code':'%s','message':'text of a stranger'}}", code);
    }
}
