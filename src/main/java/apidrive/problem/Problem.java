package apidrive.problem;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The failures of API Drive: the status and title that a caller sees (RFC 9457 §3.1). */
public enum Problem {
    MALFORMED(400, "Malformed request"),
    UNAUTHENTICATED(401, "Sign in first"),
    FORBIDDEN(403, "Not allowed"),
    FOREIGN_NETWORK(403, "Another network"),
    OTHER_PARTITIONS(403, "Other parts of the ids"),
    /** The call is not signed by its sender, or not with the shared key of its closed network. */
    WRONG_NETWORK_KEY(403, "Not signed for this network"),
    /** An administrator blocked the chunk: no node stores or serves it until it is unblocked. */
    CHUNK_BLOCKED(403, "The chunk is blocked"),
    PEER_UNKNOWN(403, "The sender is no member of the network"),
    NOT_FOUND(404, "No such resource"),
    CHUNK_NOT_FOUND(404, "No such chunk"),
    /** The chunk is known but its bytes here fail their digest: another holder has to be asked, or it is stored anew. */
    CHUNK_DAMAGED(404, "This node's copy of the chunk is damaged"),
    OBJECT_NOT_FOUND(404, "No such object"),
    /** Unknown, given up or ended: the client begins anew. */
    UPLOAD_NOT_FOUND(404, "No such upload"),
    /** There is no such file or folder, or the caller may not see it. */
    FILE_NOT_FOUND(404, "No such file or folder"),
    /** The link is unknown, or has ended. */
    LINK_NOT_FOUND(404, "No such link"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    NOT_ACCEPTABLE(406, "No acceptable representation"),
    /** Other bytes are already kept under the id. */
    ID_TAKEN(409, "The id belongs to other bytes"),
    FILE_EXISTS(409, "A file or folder of this name exists"),
    NAME_TAKEN(409, "The name is in use"),
    FOLDER_NOT_EMPTY(409, "The folder is not empty"),
    /** The bytes sent do not follow those that have come: the client asks where the upload stands, and goes on from there. */
    OFFSET_MISMATCH(409, "The upload stands elsewhere"),
    /** The object was deleted; for a chunk: the one that it is stored for, while it was being stored. */
    OBJECT_DELETED(410, "The object was deleted"),
    PRECONDITION_FAILED(412, "Precondition failed"),
    TOO_LARGE(413, "Too large"),
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type"),
    RANGE_NOT_SATISFIABLE(416, "Range not satisfiable"),
    /** Another node answers at this address now. */
    WRONG_RECEIVER(421, "Meant for another server"),
    /** The bytes sent do not hash to the id they were sent under. */
    DIGEST_MISMATCH(422, "The bytes do not match the id"),
    UPLOAD_LOCKED(423, "The upload is being written to"),
    /** The call was answered before, or may have been: the sender signs it again, by the time that this answer tells. */
    REPEATED_CALL(425, "The call may be a repetition"),
    RATE_LIMITED(429, "Too many chunks from this address"),
    LOCKED_OUT(429, "Too many failed attempts"),
    /** The status is tus's own (tus 1.0, Checksum). */
    CHECKSUM_MISMATCH(460, "Checksum mismatch"),
    /** Another server that was needed for this did not do its part. */
    PEER_FAILED(502, "Another server failed"),
    INTERNAL(500, "Internal error"),
    BUSY(503, "Too much at once"),
    NOT_READY(503, "Not ready"),
    /**
     * A write needs copies on more servers than can be reached: trying again helps only when another server is back.
     */
    TOO_FEW_SERVERS(503, "Too few servers can be reached"),
    /** Of those servers that may keep the chunk none that was asked does, and one could not be asked. */
    CHUNK_AWAY(503, "A server that may keep the chunk is away"),
    /** The node that has the directory does not answer; it may have done what it was asked for. */
    DIRECTORY_AWAY(503, "The directory is away"),
    QUOTA_EXCEEDED(507, "The quota is used up"),
    NO_FREE_SLOT(507, "No free slot");

    private static final String TYPE_PREFIX = "urn:apidrive:problem:";
    private static final Map<String, Problem> BY_TYPE =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Problem::type, Function.identity()));

    private final int status;
    private final String title;

    Problem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The HTTP status, 400 to 599. */
    public int status() {
        return status;
    }

    /** Whether it is the request that was not granted, and not the server that failed (RFC 9110 §15.5, §15.6). */
    public boolean isRefusal() {
        return status < INTERNAL.status || this == QUOTA_EXCEEDED;
    }

    public String title() {
        return title;
    }

    /** A URN that never changes, for example {@code urn:apidrive:problem:chunk-not-found}. */
    public String type() {
        return TYPE_PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The problem with this {@link #type()}; empty for any other text. */
    public static Optional<Problem> ofType(String type) {
        return Optional.ofNullable(BY_TYPE.get(type));
    }

    /** The exception to throw; {@code detail} is read by the caller, so it carries no secret and no class name. */
    public ProblemException because(String detail) {
        return new ProblemException(this, detail, null, null);
    }

    /** As {@link #because(String)}; {@code cause} goes to the log only. */
    public ProblemException because(String detail, Throwable cause) {
        return new ProblemException(this, detail, null, cause);
    }

    /** As {@link #because(String)}, telling the caller to wait {@code retryAfter}, at least a second, and try again. */
    public ProblemException because(String detail, Duration retryAfter) {
        return new ProblemException(this, detail, retryAfter, null);
    }

    /** As {@link #because(String, Duration)}; {@code cause} goes to the log only. */
    public ProblemException because(String detail, Duration retryAfter, Throwable cause) {
        return new ProblemException(this, detail, retryAfter, cause);
    }
}
