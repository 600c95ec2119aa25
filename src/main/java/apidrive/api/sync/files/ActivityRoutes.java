package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.api.sync.sharing.InternalLinkRoutes;
import apidrive.common.gate.RequestClass;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.protocols.sync.TreeActivity;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import apidrive.http.Fields;
import apidrive.http.FileUrl;
import apidrive.http.RequestScope;
import jakarta.ws.rs.DELETE;

/**
 * Tells who did what in the person's tree, or with one file or folder, newest first. The parameter {@code since} is
 * the last id of the previous page, and 304 says that there is nothing older.
 */
public record ActivityRoutes(Database database) implements SyncRoutes {
    private static final String ROUTE = "/ocs/apps/activity/api/v2/activity";
    private static final int USUAL_LIMIT = 50;
    private static final int MAX_LIMIT = 200;  // what the iOS app asks for

    /** The kind of a change, by which the apps choose an icon, and its words after those for the actor. */
    private record Deed(String type, String words) {
    }

    @Override
    public Map<String, Route> routes() {
        return Map.of(ROUTE, this::list, ROUTE + "/all", this::list, ROUTE + "/files", this::list,
                ROUTE + "/filter", this::list);
    }

    private Answer list(SyncCall call) {
        call.requireMethod("GET");
        TreeRequest request = TreeRequest.of(call, database);
        Map<String, String> query = FileUrl.query(call.http());
        if (!query.getOrDefault("sort", "desc").equals("desc")) {
            throw MALFORMED.because("this server lists the newest activity first");
        }
        long since = Fields.count("since", query.getOrDefault("since", "0"));
        long limit = Fields.count("limit", query.getOrDefault("limit", "" + USUAL_LIMIT));
        TreeEntry entry = query.containsKey("object_id") ? request.entryWithId(query.get("object_id"))
                : request.tree().get("");
        if (entry.isFolder()) {
            RequestScope.admission(call.http()).moveTo(RequestClass.HEAVY);
        }
        List<TreeActivity.Item> items = new TreeActivity(database, request.tree())
                .of(entry, since == 0 ? Long.MAX_VALUE : since, Math.clamp(limit, 1, MAX_LIMIT));
        return items.isEmpty() ? Answer.of(304)
                : Ocs.ok(items.stream().map(item -> describe(request, item)).toList(), call.http())
                        .with("X-Activity-First-Known", since == 0 ? items.get(0).number() : since)
                        .with("X-Activity-Last-Given", items.getLast().number());
    }

    /** The Android app fails on a missing member, and the iOS app shows only {@code subject_rich}. */
    private static Document describe(TreeRequest request, TreeActivity.Item item) {
        SyncCall call = request.call();
        LoggedChange change = item.change();
        long id = change.entry().orElse(0L);
        String path = item.path().or(item::oldPath).orElseThrow();
        Deed deed = deed(item);
        boolean isOwn = change.ids().account().equals(request.tree().caller().account());
        RichText subject = new RichText((isOwn ? "You " : "{user} ") + deed.words()).withText("user", actor(item))
                .withFile("file", id, path, call).withText("from", item.oldPath().orElse("")).withText("to", path);
        return new Document().with("activity_id", item.number()).with("app", "files").with("type", deed.type())
                .with("user", item.actorName().flatMap(_ -> change.actor()).map(call::knownName).orElse(""))
                .with("affecteduser", request.user()).with("subject", subject.plain())
                .with("subject_rich", List.of(subject.template(), subject.parameters()))
                .with("message", "").with("message_rich", List.of("", List.of()))
                .with("object_type", "files").with("object_id", id)
                .with("object_name", "/" + path.replaceFirst("/\\z", ""))
                .with("link", InternalLinkRoutes.url(call, id)).with("icon", "").with("previews", List.of())
                .with("datetime", RichText.time(change.at()));
    }

    private static Deed deed(TreeActivity.Item item) {
        LoggedChange change = item.change();
        return switch (change.action()) {
            case CREATE -> new Deed("file_created", "created {file}");
            case COPY -> change.path().equals(change.oldPath())
                    ? new Deed("file_changed", "restored an earlier version of {file}")
                    : new Deed("file_created", "added {file}");
            case MOVE -> item.path().isEmpty() ? new Deed("file_deleted", "moved {file} elsewhere")
                    : new Deed("file_changed", item.oldPath().isEmpty() || item.oldPath().equals(item.path())
                            ? "moved {file}" : "moved {from} to {to}");
            case TRASH, DELETE -> new Deed("file_deleted", change.detail().equals(Optional.of(Event.OTHER_SPACE))
                    ? "moved {file} elsewhere" : "deleted {file}");
            case RESTORE -> new Deed("file_restored", "restored {file} from the trash");
            case SHARE -> new Deed("shared", "shared {file}");
            case UNSHARE -> new Deed("shared", "ended a share of {file}");
            default -> new Deed("file_changed", "saved {file}");
        };
    }

    private static String actor(TreeActivity.Item item) {
        String actor = item.change().actor().filter(name -> !name.equals("everybody")).orElse("Someone");
        return item.actorName().orElse(actor.startsWith("link ") ? "Someone with a link" : actor);
    }
}
