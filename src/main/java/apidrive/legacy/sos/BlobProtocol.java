package apidrive.legacy.sos;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.config.ProtocolName;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.JsonStream;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The routes of the SOS blob server, in both versions: {@code /blob/{id}}, {@code /blobs}, {@code /blob} and
 * {@code /alive}.
 */
public final class BlobProtocol extends SosProtocol {
    private static final String ALIVE = "/alive";
    private static final String BLOB = "/blob";
    private static final String BLOBS = "/blobs";
    private static final String BAD_ID = "alphanumeric IDs only\n";
    private static final String WRITE_FAILED = "failed to write to storage\n";
    private static final String MISSING = "404 page not found\n";

    private final Blobs blobs;

    public BlobProtocol(Blobs blobs) {
        super(ProtocolName.SOS_BLOB, Set.of(ALIVE, BLOB, BLOBS), "404 - content is not hosted here.");
        this.blobs = blobs;
    }

    /** Returns the answer to a successful store. */
    static Answer stored(Blobs.Stored blob) {
        return SosAnswers.of(200, "{\"id\":\"" + blob.id() + "\",\"status\":\"OK\",\"size\":" + blob.size() + "}");
    }

    @Override
    Optional<Answer> route(HttpServletRequest request, String path) {
        boolean isGet = request.getMethod().equals("GET");
        return switch (path) {
            case ALIVE -> isGet ? Optional.of(SosAnswers.of(200, "alive")) : Optional.empty();
            case BLOBS, BLOB, BLOB + "/" -> isGet ? Optional.of(list(request)) : Optional.empty();
            default -> below(BLOB, path).flatMap(id -> blob(id, request));
        };
    }

    private Optional<Answer> blob(String id, HttpServletRequest request) {
        boolean isStore = request.getMethod().equals("POST");
        if (!isStore && !isRead(request)) {
            return Optional.empty();
        }
        if (!Blobs.isId(id)) {
            return Optional.of(SosAnswers.of(500, BAD_ID));
        }
        return Optional.of(isStore ? store(id, request) : get(id, request));
    }

    private Answer store(String id, HttpServletRequest request) {
        try {
            return stored(blobs.put(Optional.of(id), request));
        } catch (IOException | RuntimeException e) {
            return storeError(e, request);
        }
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return request.getMethod().equals("POST") ? storeError(cause, request) : super.refusal(cause, request);
    }

    private static Answer storeError(Exception thrown, HttpServletRequest request) {
        return SosAnswers.storeError(thrown, request, isClientError(thrown) ? thrown.getMessage() + "\n"
                : WRITE_FAILED);
    }

    /** Whether the client is at fault, in which case the answer includes the reason. */
    private static boolean isClientError(Exception thrown) {
        return thrown instanceof ProblemException failure
                && failure.problem().status() < Problem.RATE_LIMITED.status();
    }

    private Answer get(String id, HttpServletRequest request) {
        boolean isHead = request.getMethod().equals("HEAD");
        try {
            Answer answer = blobs.get(id, request)
                    .orElseGet(() -> isHead ? Answer.of(404) : SosAnswers.of(404, MISSING));
            return isHead ? withConnectionClose(answer) : answer;
        } catch (RuntimeException e) {
            return SosAnswers.readError(e, request);
        }
    }

    private Answer list(HttpServletRequest request) {
        try {
            Stream<String> ids = blobs.list(request);
            return Answer.of(200).with("Content-Type", SosAnswers.TYPE).with("X-Content-Type-Options", "nosniff")
                    .body(out -> AbortedResponseFilter.guard(request, "list of blobs",
                            () -> JsonStream.write(ids, out)));
        } catch (RuntimeException e) {
            return SosAnswers.readError(e, request);
        }
    }
}
