package apidrive.api.files;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.gate.Admission;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.ChangeFeed;
import apidrive.directory.files.log.ChangeFeed.Batch;
import apidrive.directory.files.log.ChangeFeed.Cursor;
import apidrive.directory.files.log.LoggedChange;
import apidrive.http.Answer;
import apidrive.http.Fields;
import apidrive.http.FileUrl;
import apidrive.http.RequestScope;
import apidrive.http.Shutdown;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Handler;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Serves the changes of a space, and lets a client wait for the next one. A waiting request has a thread but no
 * connection to the database. It asks the directory at short intervals, and so finds the changes of all nodes.
 */
public record ChangesHandler(ChangeFeed feed, Authenticator authenticator) implements Handler {
    private static final String PATH = "/api/drive/changes";
    private static final int MAX_WAIT_SECONDS = 30;  // proxies usually give up after a minute
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    @Override
    public Map<String, Set<String>> methods() {
        return Map.of(PATH + "/{space}", Set.of("GET"));
    }

    @Override
    public Answer answer(HttpServletRequest http) {
        FileRequest request = new FileRequest(http, FileUrl.path(http, PATH));
        Duration wait = Duration.ofSeconds(
                request.has("wait") ? Fields.count("wait", request.text("wait"), MAX_WAIT_SECONDS) : 0);
        Optional<Cursor> cursor =
                request.has("cursor") ? Optional.of(Cursor.parse(request.text("cursor"))) : Optional.empty();
        Batch first = read(request, cursor);
        boolean waits = first.isIdle() && cursor.isPresent() && !wait.isZero();
        Batch batch = waits ? await(request, first, wait) : first;
        return request.answer(new Document()
                .with("Changes", batch.changes().stream().map(ChangesHandler::describe).toList())
                .with("Cursor", batch.cursor().toString()).with("HasMore", batch.hasMore()));
    }

    private Batch await(FileRequest request, Batch idle, Duration wait) {
        Admission admission = RequestScope.admission(request.http());
        Shutdown shutdown = new Shutdown(request.http().getServletContext());
        long start = System.nanoTime();
        Batch batch = idle;
        while (batch.isIdle() && System.nanoTime() - start < wait.toNanos() && !shutdown.hasBegun()
                && !admission.isAbandoned()) {
            admission.awaitWithoutPlace(ChangesHandler::pause);
            if (feed.isChanged(batch)) {
                batch = read(request, Optional.of(batch.cursor()));
            }
        }
        return batch;
    }

    /** Authenticates each time, because a session or credential can end during the wait. */
    private Batch read(FileRequest request, Optional<Cursor> cursor) {
        if (request.path().isPublic()) {
            authenticator.requireSignInUnlessPublic(request.http());
        }
        Caller caller = authenticator.caller(request.http(), Optional.empty());
        try {
            return feed.read(request.withPresentName().path().space(), caller, cursor, request.limit());
        } catch (ProblemException e) {
            if (e.problem() == FILE_NOT_FOUND) {
                authenticator.require(request.http());  // many clients send their password only after a 401
            }
            throw caller.limit().explain(e);
        }
    }

    private static void pause() {
        if (!Threads.sleep(CHECK_INTERVAL)) {
            throw BUSY.because("the node is stopping");
        }
    }

    private static Document describe(LoggedChange change) {
        return new Document().with("Action", change.action().text()).with("At", change.at())
                .with("By", change.actor().orElse(null)).with("Kind", change.isFolder() ? "folder" : "file")
                .with("Id", change.entry().map(Object::toString).orElse(null))
                .with("Path", change.path().orElse(null)).with("OldPath", change.oldPath().orElse(null));
    }
}
