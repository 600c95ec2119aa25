package apidrive.client.files;

import static apidrive.client.files.DriveFiles.requireSuccess;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import apidrive.client.files.Change.Outcome;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;

/** The trash and the rewinds of all spaces on one server. Paths and errors are those of {@link DriveFiles}. */
public final class DriveHistory {
    private final DriveFiles files;
    private final FileRequests requests;

    public DriveHistory(DriveFiles files) {
        this.files = files;
        this.requests = files.requests();
    }

    /**
     * Lists the trash of a space: passes each entry that the caller may restore to {@code items}. Returns the number
     * of entries that are left out because their paths cannot be decrypted.
     */
    int listTrash(DrivePath top, Consumer<Document> items) throws InterruptedException {
        int unreadable = 0;
        Optional<String> after = Optional.of("0");
        while (after.isPresent()) {
            Document page = requireSuccess(top, requests.get(top, "?trash&limit=1000&after=" + after.get()))
                    .document();
            for (Document item : page.documents("Entries")) {
                Optional<Document> plain =
                        files.decryption(top).map(one -> one.trashItem(item)).orElse(Optional.of(item));
                plain.ifPresent(items);
                unreadable += plain.isEmpty() ? 1 : 0;
            }
            after = page.text("Next");
        }
        return unreadable;
    }

    /** Moves an item of the trash to {@code to}, or else to its old path. Returns false if that is taken. */
    boolean restore(DrivePath top, Document item, Optional<DrivePath> to) throws InterruptedException {
        ServerResponse answer = requests.change("POST", top, "?restore=" + item.number("Number").orElseThrow()
                + to.map(path -> "&to=" + ServerUrl.encoded(requests.stored(path).path())).orElse(""), Map.of(),
                () -> Outcome.UNKNOWN);
        if (answer.problem().equals(Optional.of(Problem.FILE_EXISTS))) {
            return false;
        }
        requireSuccess(top, answer);
        return true;
    }

    /** Restores the items of a group that were at or below a folder. Returns false if some paths are taken. */
    boolean restoreGroup(DrivePath folder, String group) throws InterruptedException {
        Document answer;
        do {
            answer = requireSuccess(folder, requests.change("POST", folder,
                    "?restore&group=" + ServerUrl.encoded(group), Map.of(), () -> Outcome.UNKNOWN)).document();
        } while (!answer.get("IsComplete", Boolean.class).orElseThrow());
        return answer.number("Taken").orElseThrow() == 0;
    }

    /** Asks what a rewind would change, by stored paths. {@code paging} continues the query. */
    public Document previewRewind(DrivePath folder, Instant moment, String paging) throws InterruptedException {
        return requireSuccess(folder, requests.await(rewind("GET", folder, moment, paging))).document();
    }

    /**
     * Starts a rewind, and returns its status. It is never repeated, which would replace that status. {@code filter}
     * continues the query.
     */
    public Document startRewind(DrivePath folder, Instant moment, String filter) throws InterruptedException {
        Change start = new Change(files.server(), () -> rewind("POST", folder, moment, filter), () -> Outcome.UNKNOWN);
        return requireSuccess(folder, start.send()).document();
    }

    /** Returns the status of the running or last rewind in the folder's space. */
    public Document lastRewind(DrivePath folder) throws InterruptedException {
        return requireSuccess(folder, requests.get(folder.top(), "?rewind")).document();
    }

    private CompletableFuture<ServerResponse> rewind(String method, DrivePath folder, Instant moment, String more) {
        return requests.slowRequest(method, folder, "?rewind=" + ServerUrl.encoded(moment.toString()) + more);
    }
}
