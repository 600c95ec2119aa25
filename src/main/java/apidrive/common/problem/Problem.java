package apidrive.common.problem;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import apidrive.common.text.LowerCase;

/** The failures of API Drive: the status and title that a caller sees (RFC 9457 §3.1). */
public enum Problem {
    MALFORMED(400, "Malformed request"),
    MALFORMED_POLICY(400, "The bucket policy is malformed or not supported"),
    ACLS_DISABLED(400, "The bucket does not allow ACLs"),
    ACL_IN_USE(400, "The bucket has an ACL"),
    NO_OBJECT_LOCK(400, "The bucket has no object lock"),
    INVALID_RETENTION(400, "Invalid retention period"),
    UNAUTHENTICATED(401, "Sign in first"),
    FORBIDDEN(403, "Not allowed"),
    /** The request would store plain text in an encrypted space, or needs a feature that such a space lacks. */
    SPACE_ENCRYPTED(403, "The space is encrypted"),
    /** A version has a retention or a legal hold. Unlike after FILE_LOCKED, a retry soon will not help. */
    OBJECT_LOCKED(403, "Protected by object lock"),
    /** The client must repeat the request with a new code from the authenticator app, or with a recovery code. */
    SECOND_FACTOR(403, "The code of the second factor is missing or wrong"),
    /** The client must sign in again, or confirm its sign-in, and then repeat the request. */
    SIGN_IN_AGAIN(403, "This needs a recent sign-in"),
    FOREIGN_NETWORK(403, "Different network"),
    PARTITION_MISMATCH(403, "Different number of partitions"),
    /** The call is not signed by its sender, or not with the shared key of its closed network. */
    WRONG_NETWORK_KEY(403, "Not signed for this network"),
    /** An administrator blocked the chunk: no node stores or serves it until it is unblocked. */
    CHUNK_BLOCKED(403, "The chunk is blocked"),
    PEER_UNKNOWN(403, "The sender is not a member of the network"),
    NOT_FOUND(404, "No such resource"),
    CHUNK_NOT_FOUND(404, "No such chunk"),
    /** The stored bytes do not match the digest. The client must ask another replica, or store the chunk again. */
    CHUNK_DAMAGED(404, "This node's copy of the chunk is damaged"),
    OBJECT_NOT_FOUND(404, "No such object"),
    /** The upload is unknown, cancelled or expired. The client must start again. */
    UPLOAD_NOT_FOUND(404, "No such upload"),
    /** There is no such file or folder, or the caller may not see it. */
    FILE_NOT_FOUND(404, "No such file or folder"),
    BUCKET_NOT_FOUND(404, "No such bucket"),
    /** The link is unknown or no longer valid. */
    LINK_NOT_FOUND(404, "No such link"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    NOT_ACCEPTABLE(406, "No acceptable representation"),
    REQUEST_TIMEOUT(408, "The client is too slow"),
    /** Different bytes are already stored under this id. */
    ID_TAKEN(409, "The id belongs to other bytes"),
    FILE_EXISTS(409, "A file or folder of this name exists"),
    JOB_ELSEWHERE(409, "Another server runs this job"),
    FIXED_BY_SETTING(409, "A setting of a server decides this"),
    SWITCH_REFUSED(409, "The primary of the directory was not switched"),
    NAME_TAKEN(409, "The name is in use"),
    WOULD_LOCK_OUT(409, "The change could lock administrators out"),
    LAST_MANAGER(409, "The group would have no manager"),
    NO_MEMBER_PORT(409, "The server has no port for this desktop member"),
    /** A key exists already, is still needed, or is not the one that the request names. */
    REWIND_RUNNING(409, "Another rewind of this space has not finished"),
    KEY_CONFLICT(409, "The request does not fit the stored keys"),
    FOLDER_NOT_EMPTY(409, "The folder is not empty"),
    BUCKET_STATE(409, "Object lock needs versioning"),
    TOO_FEW_STORES(409, "Too few stores for this storage policy"),
    /** Only for WebDAV; the other protocols create missing folders. */
    PARENT_NOT_FOUND(409, "The parent folder does not exist"),
    /** The offset is not the number of bytes received. The client must ask for the offset, and resume there. */
    OFFSET_MISMATCH(409, "Wrong upload offset"),
    /** The object was deleted, possibly while one of its chunks was being stored. */
    OBJECT_DELETED(410, "The object was deleted"),
    /** The client of the change feed must list the files again, as after the next two problems. */
    CURSOR_TOO_OLD(410, "The cursor is too old"),
    CURSOR_BEFORE_RESTORE(410, "The cursor is from before a restore"),
    CURSOR_OF_OTHER_FILES(410, "The cursor is for other files"),
    PRECONDITION_FAILED(412, "Precondition failed"),
    TOO_LARGE(413, "Too large"),
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type"),
    RANGE_NOT_SATISFIABLE(416, "Range not satisfiable"),
    /** Another node answers at this address now. */
    WRONG_RECEIVER(421, "Meant for another server"),
    /** The request needs the directory, which this node never uses. {@code Servers} lists the full nodes. */
    STORAGE_NODE(421, "This server only stores chunks"),
    /** The bytes sent do not hash to the id they were sent under. */
    DIGEST_MISMATCH(422, "The bytes do not match the id"),
    /** A cloud that is to be added, or its new credentials, did not pass a test. */
    STORE_CHECK_FAILED(422, "The store does not work"),
    UPLOAD_LOCKED(423, "The upload is being written to"),
    /** A WebDAV client has locked the file or folder, and the request lacks the token of the lock. */
    FILE_LOCKED(423, "The file or folder is locked"),
    /** The call may have been answered before. The sender must sign it again, with the time from this response. */
    REPLAYED_CALL(425, "The call may be a replay"),
    RATE_LIMITED(429, "Too many chunks from this address"),
    LOCKED_OUT(429, "Too many failed attempts"),
    /** The tus protocol defines this status (tus 1.0, Checksum). */
    CHECKSUM_MISMATCH(460, "Checksum mismatch"),
    /** A call to another server failed. */
    PEER_FAILED(502, "Another server failed"),
    /** The identity provider is down, or its answer is not valid. */
    PROVIDER_FAILED(502, "The identity provider failed"),
    INTERNAL(500, "Internal error"),
    BUSY(503, "The server is busy"),
    NOT_READY(503, "Not ready"),
    /** A write needs more servers than are reachable. A retry can succeed only after a server is back. */
    TOO_FEW_SERVERS(503, "Too few servers can be reached"),
    /** No reachable server has the chunk, but an unreachable one may have it. */
    CHUNK_UNAVAILABLE(503, "A server that may have the chunk is unreachable"),
    /** This node cannot use the directory now. */
    DIRECTORY_UNAVAILABLE(503, "The directory is unreachable"),
    /** The database did not confirm a change. It may be visible, and may or may not last. */
    OUTCOME_UNKNOWN(503, "The outcome is unknown"),
    /** A server, desktop member or cloud that stores pieces failed, or does not answer. */
    STORE_UNAVAILABLE(503, "A store is unavailable"),
    STORE_FULL(507, "A store is full"),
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

    /** Whether the request was refused, as opposed to a failure of the server (RFC 9110 §15.5, §15.6). */
    public boolean isRefusal() {
        return status < INTERNAL.status || this == QUOTA_EXCEEDED;
    }

    public String title() {
        return title;
    }

    /** A URN that never changes, for example {@code urn:apidrive:problem:chunk-not-found}. */
    public String type() {
        return TYPE_PREFIX + LowerCase.of(name()).replace('_', '-');
    }

    /** The problem with this {@link #type()}; empty for any other text. */
    public static Optional<Problem> ofType(String type) {
        return Optional.ofNullable(BY_TYPE.get(type));
    }

    /** Whether {@code failure} is an occurrence of this problem. Its causes are not examined. */
    public boolean matches(Throwable failure) {
        return failure instanceof ProblemException occurrence && occurrence.problem() == this;
    }

    /** Returns the exception to throw. Clients see {@code detail}, so it must contain no secret or class name. */
    public ProblemException because(String detail) {
        return new ProblemException(this, detail, null, null);
    }

    /** Returns the exception to throw. Clients see {@code detail}; {@code cause} is only logged. */
    public ProblemException because(String detail, Throwable cause) {
        return new ProblemException(this, detail, null, cause);
    }

    /** Returns an exception that asks the client to retry after {@code retryAfter}, at least a second. */
    public ProblemException because(String detail, Duration retryAfter) {
        return new ProblemException(this, detail, retryAfter, null);
    }

    /** Returns an exception that asks the client to retry after {@code retryAfter}; {@code cause} is only logged. */
    public ProblemException because(String detail, Duration retryAfter, Throwable cause) {
        return new ProblemException(this, detail, retryAfter, cause);
    }
}
