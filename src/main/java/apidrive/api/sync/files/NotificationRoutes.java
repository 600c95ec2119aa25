package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.features.news.News;
import apidrive.directory.features.news.Notifications;
import apidrive.directory.features.share.Share;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import com.google.common.hash.Hashing;

/**
 * The news of the person, which the apps poll for. There is no route for push messages: they would pass through
 * Nextcloud's servers, and the apps accept its 404 in silence.
 */
public record NotificationRoutes(Database database, Notifications notifications) implements SyncRoutes {
    private static final String ROUTE = "/ocs/apps/notifications/api/v2/notifications";

    private record Notice(int number, Instant at, RichText subject, String link) {
    }

    @Override
    public Map<String, Route> routes() {
        return Map.of(ROUTE + "/*", this::answer);
    }

    private Answer answer(SyncCall call) {
        call.requireMethod("GET", "DELETE");
        TreeRequest request = TreeRequest.of(call, database);
        boolean isAll = call.path().equals(ROUTE);
        Stream<Notice> notices =
                notices(request).filter(notice -> isAll || call.path().equals(ROUTE + "/" + notice.number()));
        if (call.http().getMethod().equals("DELETE")) {  // succeeds also if another device was faster
            UUID person = person(request);
            if (isAll) {
                notifications.markSeen(person, notifications.unseen(person).until());
            } else {
                notices.forEach(notice -> notifications.dismiss(person, notice.number()));
            }
            return Ocs.ok(List.of(), call.http());
        }
        List<Document> found = notices.map(notice -> describe(request, notice)).toList();
        Answer answer = Ocs.ok(isAll ? found : found.stream().findFirst()
                .orElseThrow(() -> NOT_FOUND.because("there is no such notification")), call.http());
        String tag = "\"" + Hashing.farmHashFingerprint64().hashBytes(answer.body()) + "\"";
        return (Conditions.isNotModified(call.http(), tag) ? Answer.of(304) : answer).with("ETag", tag);
    }

    /** News belong to the whole account. A limited credential gets none, and no error at each poll. */
    private Stream<Notice> notices(TreeRequest request) {
        if (request.tree().caller().limit().isLimited()) {
            return Stream.empty();
        }
        News news = notifications.unseen(person(request)).news();
        return Stream.of(news.shares().stream().map(share -> notice(request, share)),
                        news.arrivals().stream().map(arrival -> notice(request, arrival)),
                        news.stops().stream().map(stop -> notice(request, stop)))
                .flatMap(some -> some).sorted(Comparator.comparing(Notice::at).reversed());
    }

    /** The tree lacks a share that the person has declined, or may only add to. */
    private static Notice notice(TreeRequest request, Share share) {
        RichText subject = new RichText("{user} has shared {file} with you").withText("user", share.createdBy())
                .withText("file", share.path().isTop() ? share.path().space() : share.path().name());
        request.tree().pathOf(share.path())
                .ifPresent(path -> subject.withFile("file", share.entry().entry(), path, request.call()));
        return new Notice(share.number(), share.createdAt(), subject, request.call().driveUrl() + "/drive/#received");
    }

    private static Notice notice(TreeRequest request, News.Arrival arrival) {
        RichText subject = new RichText(arrival.files() + (arrival.files() == 1 ? " file has" : " files have")
                + " arrived in {folder} through a link").withText("folder",
                "/" + request.tree().pathOf(arrival.folder()).orElse(arrival.folder().toString()));
        return new Notice(arrival.number(), arrival.at(), subject, request.call().driveUrl() + "/drive/#recent");
    }

    private static Notice notice(TreeRequest request, News.Stop stop) {
        RichText subject = new RichText("The links of {user} in {space} have stopped. Take them over in the browser")
                .withText("user", stop.owner()).withText("space", stop.space());
        return new Notice(stop.number(), stop.at(), subject, request.call().driveUrl() + "/drive/");
    }

    /** The Android app fails on a missing member. */
    private static Document describe(TreeRequest request, Notice notice) {
        return new Document().with("notification_id", notice.number()).with("app", "files_sharing")
                .with("user", request.user()).with("datetime", RichText.time(notice.at()))
                .with("object_type", "news").with("object_id", Integer.toString(notice.number()))
                .with("subject", notice.subject().plain()).with("subjectRich", notice.subject().template())
                .with("subjectRichParameters", notice.subject().parameters())
                .with("message", "").with("messageRich", "").with("messageRichParameters", List.of())
                .with("link", notice.link()).with("icon", "").with("shouldNotify", true).with("actions", List.of());
    }

    private static UUID person(TreeRequest request) {
        request.tree().caller().limit().requireNone();
        return request.tree().caller().account().orElseThrow();
    }
}
