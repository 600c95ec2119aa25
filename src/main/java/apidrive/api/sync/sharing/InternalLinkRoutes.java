package apidrive.api.sync.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;

import apidrive.api.sync.FileIds;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import apidrive.http.FileUrl;

/**
 * Sends a browser to the Files page of the file or folder with an id. The apps use this link for "Open in browser" and
 * "Copy internal link". It gives no rights.
 */
public record InternalLinkRoutes(Database database) implements SyncRoutes {
    static final String PATH = "/index.php/f/";

    @Override
    public Map<String, Route> routes() {
        return Map.of(PATH + "*", this::open, "/f/*", this::open);
    }

    /** Returns the link to the file or folder with this number. */
    public static String url(SyncCall call, long id) {
        return call.driveUrl() + PATH + id;
    }

    /** A browser that comes from another site sends no cookie. The account page sends it back if it has a session. */
    private Answer open(SyncCall call) {
        call.requireMethod("GET", "HEAD");
        Optional<Long> id = Optional.of(FileIds.withoutDrive(call.path().replaceFirst("^(/index\\.php)?/f/", "")))
                .filter(text -> text.matches("[0-9]{1,18}")).map(Long::valueOf);
        if (id.isPresent() && call.authenticator().find(call.http()).isEmpty()) {
            return redirect(call, "/account/#back" + PATH + id.get());
        }
        return id.flatMap(number -> new PersonalTree(database, call.caller()).findById(number))
                .map(entry -> redirect(call, "/drive/#" + fragment(entry)))
                .orElseGet(() -> Answer.of(404).body("text/plain" + Answer.CHARSET,
                        "This file or folder does not exist, or it has not been shared with you.\n".getBytes(UTF_8)));
    }

    /** The recipient of a single file cannot list its folder. */
    private static String fragment(TreeEntry entry) {
        FilePath path = entry.resource().path();
        if (entry.isFolder()) {
            return folder(path);
        }
        return entry.mount().isPresent() ? "received" : folder(path.parent()) + "?show=" + FileUrl.encoded(path.key());
    }

    private static String folder(FilePath path) {
        return "files/" + FileUrl.encoded(path.space() + "/" + path);
    }

    private static Answer redirect(SyncCall call, String page) {
        return Answer.of(303).with("Location", call.http().getContextPath() + page);
    }
}
