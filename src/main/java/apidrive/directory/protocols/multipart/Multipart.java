package apidrive.directory.protocols.multipart;

import static apidrive.common.problem.Problem.UPLOAD_NOT_FOUND;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.wire.Digest;
import apidrive.directory.features.access.CannedAcl;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.object.PartList;

/**
 * A multipart upload of S3 or of a sync app.
 *
 * @param key    for a sync app, the bucket is empty, and the key is the whole path
 * @param space  number of its space
 * @param result empty while the upload is unfinished
 */
public record Multipart(int space, UUID id, ObjectKey key, Instant startedAt, Settings settings,
        Optional<Result> result) {
    public static final int MAX_PARTS = 10_000;
    /** A request that keeps more parts in memory, about 800 bytes for each, is a heavy one. */
    public static final int FEW_PARTS = 1_000;

    /**
     * The properties of the object, which the client sends when it starts the upload.
     *
     * @param isFullChecksum whether the object's checksum covers its bytes; otherwise the checksums of its parts
     */
    public record Settings(Label label, Map<String, String> metadata, Map<String, String> tags,
            Optional<String> checksumAlgorithm, boolean isFullChecksum, CannedAcl acl, ObjectLock lock) {
        /** The settings of a private object without a lock. */
        public Settings(Label label, Map<String, String> metadata, Map<String, String> tags,
                Optional<String> checksumAlgorithm, boolean isFullChecksum) {
            this(label, metadata, tags, checksumAlgorithm, isFullChecksum, CannedAcl.PRIVATE, ObjectLock.NONE);
        }
    }

    /** A stored part, with its MD5 in hexadecimal digits and its checksums by the names of their algorithms. */
    public record Part(int number, UUID pin, PartList.Part object, String md5, Digest sha256,
            Map<String, String> checksum, Instant storedAt) {
        /** The part with the bytes that a client has just stored. */
        public static Part of(int number, VersionDraft bytes, Map<String, String> checksum, Instant now) {
            PrivateContent content = bytes.encrypted().orElseThrow();
            PartList.Part object = new PartList.Part(bytes.object().root(), bytes.object().size(), content.encoding());
            Digest sha256 = bytes.object().digests().sha256().flatMap(Digest::parse).orElseThrow();
            return new Part(number, bytes.content(), object, content.entityTag(), sha256, checksum, now);
        }

        public Part withNumber(int other) {
            return new Part(other, pin, object, md5, sha256, checksum, storedAt);
        }

        public long size() {
            return object.size();
        }
    }

    /** The version that an upload has written. It may have been replaced or deleted since. */
    public record Result(String entityTag, String versionId, Map<String, String> checksum) {
    }

    /** An unfinished upload in a list; {@code size} counts the bytes of its parts. STANDARD is an empty class. */
    public record Summary(UUID id, ObjectKey key, long size, Instant createdAt, Instant endsAt,
            Optional<String> storageClass) {
        /** The path of the file below its space. */
        public String path() {
            return key.bucket().isEmpty() ? key.key() : key.path().toString();
        }
    }

    /**
     * Selects a page of the unfinished uploads of a bucket. Throws MALFORMED.
     *
     * @param afterId also selects the uploads of {@code afterKey} whose ids sort behind this text
     */
    public record Query(String bucket, String prefix, String afterKey, Optional<String> afterId, int limit) {
        public Query {
            FileName.requireCharacters(prefix + afterKey + afterId.orElse(""));
        }
    }

    /** Returns the ETag, without quotes, of an object whose parts have these hexadecimal MD5s. */
    public static String entityTag(List<String> md5s) {
        byte[] joined = HexFormat.of().parseHex(String.join("", md5s));
        return HexFormat.of().formatHex(Digest.begin("MD5").digest(joined)) + "-" + md5s.size();
    }

    /** Returns this upload; throws UPLOAD_NOT_FOUND if it is complete. */
    public Multipart requireUnfinished() {
        if (result.isPresent()) {
            throw notFound();
        }
        return this;
    }

    public static ProblemException notFound() {
        return UPLOAD_NOT_FOUND.because("the upload is unknown, complete, cancelled or expired");
    }

    /**
     * Some consecutive parts of a completed upload.
     *
     * @param total  the number of all its parts
     * @param offset the bytes of the parts before these
     */
    public record PartPage(int total, long offset, List<Part> parts) {
    }
}
