package apidrive.common.problem;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import apidrive.common.text.LowerCase;

/**
 * The failures of API Drive: the status and title that a caller sees (RFC 9457 §3.1), what the caller can do, and for
 * some a guide. The page {@code docs/reference/errors.html} is generated from them.
 */
public enum Problem {
    MALFORMED(400, "Malformed request",
            "The body or a parameter is missing or invalid. Correct what the answer names."),
    MALFORMED_POLICY(400, "The bucket policy is malformed or not supported",
            "Correct or remove the part of the policy that the answer names.", "docs/use/s3-public.html"),
    ACLS_DISABLED(400, "The bucket does not allow ACLs",
            "Send the request without an ACL, and use a bucket policy instead.", "docs/use/s3-public.html"),
    ACL_IN_USE(400, "The bucket has an ACL",
            "Make the ACL of the bucket private before you disable ACLs.", "docs/use/s3-public.html"),
    NO_OBJECT_LOCK(400, "The bucket has no object lock",
            "Turn on object lock for the bucket first.", "docs/use/s3-object-lock.html"),
    INVALID_RETENTION(400, "Invalid retention period",
            "Choose an end that is in the future, and no later than your administrators allow.",
            "docs/use/s3-object-lock.html"),
    UNAUTHENTICATED(401, "Sign in first",
            "Your token, session or password is missing, wrong or no longer valid. Sign in again."),
    FORBIDDEN(403, "Not allowed",
            "Ask the owner or an administrator for the right that the answer names. A request with a session "
                    + "cookie also needs the header `X-CSRF-Token`."),
    SPACE_ENCRYPTED(403, "The space is encrypted",
            "An encrypted space takes no plain names or contents, and has no shares. Unlock it, and use the Files "
                    + "page or the command line.", "docs/use/encryption.html"),
    OBJECT_LOCKED(403, "Protected by object lock",
            "A version has a retention or a legal hold. Wait until the retention ends, or have the hold removed.",
            "docs/use/s3-object-lock.html"),
    SECOND_FACTOR(403, "The code of the second factor is missing or wrong",
            "Repeat the request with a new code from your authenticator app, or with a recovery code.",
            "docs/use/password.html"),
    SIGN_IN_AGAIN(403, "This needs a recent sign-in",
            "Sign in again, or confirm your sign-in, and then repeat the request."),
    FOREIGN_NETWORK(403, "Different network",
            "Give all servers the same value of `APIDRIVE_NETWORK`.", "docs/operate/add-server.html"),
    PARTITION_MISMATCH(403, "Different number of partitions",
            "Give all servers the same value of `APIDRIVE_PARTITIONS`.", "docs/operate/add-server.html"),
    WRONG_NETWORK_KEY(403, "Not signed for this network",
            "The call is not signed by its sender, or not with the key of this network. Check that all servers "
                    + "have the same network key.", "docs/operate/keys.html"),
    CHUNK_BLOCKED(403, "The chunk is blocked",
            "An administrator has blocked this content. No server stores or serves it until an administrator "
                    + "unblocks it.", "docs/administer/take-down.html"),
    PEER_UNKNOWN(403, "The sender is not a member of the network",
            "Let the server that sent the call join the network first.", "docs/operate/add-server.html"),
    NOT_FOUND(404, "No such resource", "There is no such route, account or share. Check the address."),
    CHUNK_NOT_FOUND(404, "No such chunk",
            "The chunk is unknown, or its lease has ended. Check the id, or store the chunk again."),
    CHUNK_DAMAGED(404, "This node's copy of the chunk is damaged",
            "The stored bytes do not match their digest. Ask another server, or store the chunk again."),
    OBJECT_NOT_FOUND(404, "No such object", "No object has this root or hash. Check it, or store the object again."),
    UPLOAD_NOT_FOUND(404, "No such upload", "The upload is unknown, was cancelled or has expired. Start it again."),
    FILE_NOT_FOUND(404, "No such file or folder",
            "There is no such file, folder or version, or you may not see it. Check the path, and look in the "
                    + "trash."),
    BUCKET_NOT_FOUND(404, "No such bucket",
            "Check the name of the bucket and your access key, or create the bucket.", "docs/use/s3.html"),
    LINK_NOT_FOUND(404, "No such link", "The link is unknown or has ended. Ask for a new one."),
    METHOD_NOT_ALLOWED(405, "Method not allowed", "Use one of the methods in the header `Allow` of the answer."),
    NOT_ACCEPTABLE(406, "No acceptable representation",
            "Accept `application/json`, or leave out the header `Accept`."),
    REQUEST_TIMEOUT(408, "The client is too slow",
            "The upload paused too long, or was too slow while others waited. Send it again."),
    ID_TAKEN(409, "The id belongs to other bytes",
            "Different bytes are already stored under this id. Use another id."),
    FILE_EXISTS(409, "A file or folder of this name exists",
            "Choose another name, or first move away what has this name."),
    JOB_ELSEWHERE(409, "Another server runs this job", "Send the request to the server that the answer names."),
    FIXED_BY_SETTING(409, "A setting of a server decides this",
            "Change or remove that setting on the server, and restart the server.", "docs/reference/settings.html"),
    SWITCH_REFUSED(409, "The primary of the directory was not switched",
            "The answer says what prevented the switch. Remove that cause, and try again.",
            "docs/operate/failover.html"),
    NAME_TAKEN(409, "The name is in use", "An account, group or bucket has this name. Choose another one."),
    WOULD_LOCK_OUT(409, "The change could lock administrators out",
            "Make sure that an administrator can still sign in after the change, and then repeat it.",
            "docs/administer/single-sign-on.html"),
    LAST_MANAGER(409, "The group would have no manager",
            "Make another member a manager first.", "docs/use/groups.html"),
    NO_MEMBER_PORT(409, "The server has no port for this desktop member",
            "Ask the operator to set `APIDRIVE_MEMBER_TLS_PORT`.", "docs/administer/desktops.html"),
    REWIND_RUNNING(409, "Another rewind of this space has not finished",
            "Wait until the other rewind has finished.", "docs/use/rewind.html"),
    KEY_CONFLICT(409, "The request does not fit the stored keys",
            "A key exists already, is still needed, or is not the one that the request names. Look at your keys "
                    + "with `apidrive encryption status`.", "docs/use/encryption.html"),
    FOLDER_NOT_EMPTY(409, "The folder is not empty",
            "Empty the folder first, or delete it with the parameter `recursive`."),
    BUCKET_STATE(409, "Object lock needs versioning",
            "Turn on versioning before object lock, and leave it on.", "docs/use/s3-object-lock.html"),
    TOO_FEW_STORES(409, "Too few stores for this storage policy",
            "Add servers, desktop computers or clouds, or choose a policy that needs fewer.",
            "docs/administer/storage.html"),
    PARENT_NOT_FOUND(409, "The parent folder does not exist",
            "Create the parent folder first. Only WebDAV asks for that, as the other protocols create missing "
                    + "folders."),
    OFFSET_MISMATCH(409, "Wrong upload offset",
            "Ask with `HEAD` how many bytes have arrived, and continue from there."),
    OBJECT_DELETED(410, "The object was deleted",
            "The bytes were deleted during the upload, so send them again. If that fails too, the server refuses "
                    + "bytes that were once deleted."),
    CURSOR_TOO_OLD(410, "The cursor is too old",
            "The server no longer has all changes since the cursor. List the files again, and continue with a new "
                    + "cursor."),
    CURSOR_BEFORE_RESTORE(410, "The cursor is from before a restore",
            "A restore or failover has undone changes. List the files again, and continue with a new cursor."),
    CURSOR_OF_OTHER_FILES(410, "The cursor is for other files",
            "The cursor is for another space, or your rights or shares have changed. List the files again, and "
                    + "continue with a new cursor."),
    PRECONDITION_FAILED(412, "Precondition failed",
            "A condition such as `If-Match` is false, usually because the file has changed. Read the file again "
                    + "before you replace it."),
    TOO_LARGE(413, "Too large",
            "Send less in one request, or keep to the limit that the answer names.", "docs/reference/limits.html"),
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type",
            "Send a `Content-Type` that the route accepts, usually `application/json`."),
    RANGE_NOT_SATISFIABLE(416, "Range not satisfiable", "Ask for a range that begins before the end of the file."),
    WRONG_RECEIVER(421, "Meant for another server",
            "Another server answers at this address now. If the error lasts, check that each server has an "
                    + "`APIDRIVE_URL` of its own.", "docs/operate/replace-server.html"),
    STORAGE_NODE(421, "This server only stores chunks",
            "This server knows no names or accounts. Send the request to one of the servers that the answer lists "
                    + "in `Servers`."),
    DIGEST_MISMATCH(422, "The bytes do not match the id",
            "The bytes do not have the id or hash that you sent. Compute it again, and repeat the request."),
    STORE_CHECK_FAILED(422, "The store does not work",
            "The answer says which test failed. Check the address and the credentials of the bucket or cloud.",
            "docs/administer/clouds.html"),
    UPLOAD_LOCKED(423, "The upload is being written to",
            "Another request is writing to this upload. Send only one part at a time."),
    FILE_LOCKED(423, "The file or folder is locked",
            "A person has locked it, or has it open in a program. They, the owner or a manager can unlock it."),
    REPLAYED_CALL(425, "The call may be a replay",
            "The server that sent the call signs it again by itself. If the error lasts, check the clocks of the "
                    + "servers."),
    RATE_LIMITED(429, "Too many chunks from this address",
            "Your address has stored too much without an account. Sign in, or wait for the seconds in "
                    + "`Retry-After`."),
    LOCKED_OUT(429, "Too many failed attempts",
            "There were too many wrong passwords, wrong codes or similar attempts. Wait for the seconds in "
                    + "`Retry-After`."),
    /** The tus protocol defines this status (tus 1.0, Checksum). */
    CHECKSUM_MISMATCH(460, "Checksum mismatch",
            "A part of a resumable upload does not match its checksum, and was not stored. Send it again."),
    PEER_FAILED(502, "Another server failed",
            "Try again. If the error lasts, an administrator can see on the admin page which server fails.",
            "docs/operate/health.html"),
    PROVIDER_FAILED(502, "The identity provider failed",
            "The provider of single sign-on is down, or its answer is not valid. Try again, and tell an "
                    + "administrator if the error lasts.", "docs/administer/single-sign-on.html"),
    INTERNAL(500, "Internal error",
            "Give the operator the `instance` of the answer. The log of the server has the cause under that id.",
            "docs/operate/troubleshooting.html"),
    BUSY(503, "The server is busy", "Wait for the seconds in `Retry-After`, and try again."),
    NOT_READY(503, "Not ready",
            "The server is starting, or cannot use its database. Wait for the seconds in `Retry-After`, and try "
                    + "again.",
            "docs/operate/troubleshooting.html#everything-answers-503"),
    TOO_FEW_SERVERS(503, "Too few servers can be reached",
            "The write needs more copies than the reachable servers can make. Try again when a server is back.",
            "docs/operate/failover.html"),
    CHUNK_UNAVAILABLE(503, "A server that may have the chunk is unreachable",
            "Try again when the server is back.", "docs/operate/failover.html"),
    DIRECTORY_UNAVAILABLE(503, "The directory is unreachable",
            "The server cannot use the database with names, accounts and rights. Try again later, but first check "
                    + "whether your change was made.", "docs/operate/health.html#directory"),
    OUTCOME_UNKNOWN(503, "The outcome is unknown",
            "The database did not confirm your change, which may or may not last even if you can see it now. "
                    + "Repeat the request until it gets another answer."),
    STORE_UNAVAILABLE(503, "A store is unavailable",
            "A server, desktop computer or cloud with pieces of the file does not answer. Try again when it is "
                    + "back.", "docs/operate/health.html#stores"),
    STORE_FULL(507, "A store is full",
            "A server, desktop computer or cloud has no room for a piece of the file. Make room there, or add a "
                    + "store.", "docs/administer/storage.html"),
    QUOTA_EXCEEDED(507, "The quota is used up",
            "The space has no room for more bytes or more files. Delete some, or ask an administrator for a "
                    + "larger quota.", "docs/use/free-space.html"),
    NO_FREE_SLOT(507, "No free slot",
            "The server or its disk is full. Ask the operator to make room or to add a server.",
            "docs/operate/disk-space.html");

    private static final String TYPE_PREFIX = "urn:apidrive:problem:";
    private static final Map<String, Problem> BY_TYPE =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Problem::type, Function.identity()));

    private final int status;
    private final String title;
    private final String advice;
    private final String guide;

    Problem(int status, String title, String advice) {
        this(status, title, advice, null);
    }

    Problem(int status, String title, String advice, String guide) {
        this.status = status;
        this.title = title;
        this.advice = advice;
        this.guide = guide;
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

    /** What to do, in whole sentences. Names in backticks are code. */
    public String advice() {
        return advice;
    }

    /** The page that tells more than the advice, relative to a server's URL; empty if there is none. */
    public Optional<String> guide() {
        return Optional.ofNullable(guide);
    }

    /** The section with the advice and the link to the guide, relative to a server's URL. */
    public String help() {
        return "docs/reference/errors.html#" + text();
    }

    /** The name in the type and in the documentation, for example {@code chunk-not-found}. */
    public String text() {
        return LowerCase.of(name()).replace('_', '-');
    }

    /** A URN that never changes, for example {@code urn:apidrive:problem:chunk-not-found}. */
    public String type() {
        return TYPE_PREFIX + text();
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
