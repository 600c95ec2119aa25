package apidrive.api.s3.convert;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.s3.format.ChecksumAlgorithm;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.S3Request;
import apidrive.common.tree.Label;
import apidrive.common.wire.HeaderText;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.StatMetadata;
import apidrive.http.Answer;
import apidrive.http.HttpDate;
import apidrive.http.MetadataHeaders;

/** Converts between the headers of an S3 object and its version in the directory. */
public final class ObjectHeaders {
    public static final String VERSION_ID = "x-amz-version-id";
    public static final String DELETE_MARKER = "x-amz-delete-marker";
    public static final String CHECKSUM_TYPE = "x-amz-checksum-type";
    /** The standard headers that are stored with an object, besides its media type and encoding. */
    public static final List<String> STORED =
            List.of("Cache-Control", "Content-Disposition", "Content-Language", "Expires");
    public static final String STANDARD = "STANDARD";

    /** Storage classes are only labels. GLACIER and DEEP_ARCHIVE would make clients skip objects, or restore them. */
    private static final List<String> CLASSES =
            List.of(STANDARD, "REDUCED_REDUNDANCY", "STANDARD_IA", "ONEZONE_IA", "INTELLIGENT_TIERING", "GLACIER_IR");
    private static final String META = "x-amz-meta-";
    private static final String EMPTY_MD5 = "d41d8cd98f00b204e9800998ecf8427e";
    private static final String FOLDER_TYPE = "application/x-directory";
    private static final int MAX_HEADER_LENGTH = 2_048;  // all must fit into the 32 KiB of a response's headers
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");

    private ObjectHeaders() {
    }

    /** Returns the media type with the headers that are stored. Throws MALFORMED and InvalidStorageClass. */
    public static Label label(S3Request request) {
        Map<String, String> headers = new HashMap<>();
        STORED.forEach(name -> request.header(name).ifPresent(value -> headers.put(name, value)));
        if (headers.values().stream().anyMatch(value -> value.length() > MAX_HEADER_LENGTH)) {
            throw MALFORMED.because("a stored header has at most " + MAX_HEADER_LENGTH + " characters");
        }
        String encodings = Stream.of(request.header(Label.CONTENT_ENCODING).orElse("").split(","))
                .filter(name -> !name.strip().equalsIgnoreCase("aws-chunked")).collect(Collectors.joining(","));
        String mediaType = Label.of(request.header("Content-Type").orElse(null), null).mediaType();
        return withStorageClass(request,
                new Label(mediaType, Optional.empty(), headers).withContentEncoding(encodings.strip()));
    }

    /** Returns a label with the class that a request names, and otherwise STANDARD. Throws InvalidStorageClass. */
    public static Label withStorageClass(S3Request request, Label label) {
        String name = request.header(Label.STORAGE_CLASS).filter(text -> !text.isEmpty()).orElse(STANDARD);
        if (!CLASSES.contains(name)) {
            throw S3Error.INVALID_STORAGE_CLASS.because("The storage classes are " + String.join(", ", CLASSES) + ".");
        }
        Map<String, String> headers = new HashMap<>(label.headers());
        headers.put(Label.STORAGE_CLASS, name);
        headers.remove(Label.STORAGE_CLASS, STANDARD);
        return new Label(label.mediaType(), label.fileName(), Map.copyOf(headers));
    }

    public static String storageClass(Label label) {
        return label.headers().getOrDefault(Label.STORAGE_CLASS, STANDARD);
    }

    /** Returns the {@code x-amz-meta-} headers, with names in lower case. Throws MALFORMED and TOO_LARGE. */
    public static Map<String, String> metadata(S3Request request) {
        Map<String, String> metadata = new HashMap<>();
        request.headers().forEach((name, value) -> {
            if (name.startsWith(META) && name.length() > META.length()) {
                metadata.put(name.substring(META.length()), HeaderText.decode(value));
            }
        });
        if (metadata.values().stream().anyMatch(value -> value.contains("\0"))) {
            throw MALFORMED.because("the metadata contains U+0000");
        }
        return MetadataHeaders.requireSize(metadata);
    }

    /** The ETag, in its quotes. A folder, which has no file, is an empty object. */
    public static String entityTag(Optional<FileVersion> file) {
        return quotedTag(file.map(FileVersion::entityTagOfS3));
    }

    /** Puts an ETag in quotes. A folder has none, and gets that of an empty object. */
    public static String quotedTag(Optional<String> entityTag) {
        return '"' + entityTag.orElse(EMPTY_MD5) + '"';
    }

    /** The id of a version for a header; empty in a bucket that never had versioning. */
    public static Optional<String> versionId(KeyVersion version) {
        return Optional.of(version.id()).filter(_ -> version.bucket().versioning() != Bucket.Versioning.NEVER);
    }

    /** Returns a time as S3 shows it: with the precision of HTTP dates, so that listings agree with headers. */
    public static Instant shown(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    /** The {@link #shown} time of a version. */
    public static Instant lastModified(KeyVersion version) {
        return shown(version.storedAt());
    }

    public static Label label(KeyVersion version) {
        return version.file().map(file -> file.object().label()).orElseGet(() -> Label.of(FOLDER_TYPE, null));
    }

    /** Adds the id of a version that was read, unless its bucket never had versioning. */
    public static Answer withVersion(Answer answer, KeyVersion version) {
        return versionId(version).map(id -> answer.with(VERSION_ID, id)).orElse(answer);
    }

    /** Adds the headers of a new version. It has an id only while versioning is enabled. */
    public static Answer withNewVersion(Answer answer, String versionId) {
        return withEncryption(versionId.equals(KeyVersion.NULL_ID) ? answer : answer.with(VERSION_ID, versionId));
    }

    /** Confirms that the bytes of an object or part are encrypted. */
    public static Answer withEncryption(Answer answer) {
        return answer.with(Features.ENCRYPTION, Features.AES256);
    }

    /** Adds checksums, which are given by the names of their algorithms. */
    public static Answer withChecksum(Answer answer, Map<String, String> checksum) {
        checksum.forEach((algorithm, value) -> answer.with(ChecksumAlgorithm.valueOf(algorithm).header(), value));
        return answer;
    }

    /** Returns status 200 with the headers of a download that do not depend on its range. */
    public static Answer ofDownload(KeyVersion version) {
        Label label = label(version);
        Answer answer = Answer.of(SC_OK).with("Content-Type", label.mediaType()).with("Accept-Ranges", "bytes")
                .with("ETag", entityTag(version.file())).with("Last-Modified", HttpDate.of(lastModified(version)));
        label.headers().forEach(answer::with);
        version.file().map(StatMetadata::of).orElse(Map.of()).forEach((name, value) -> {
            if (MetadataHeaders.isHeaderName(name)) {
                answer.with(META + name, encode(value));
            }
        });
        if (!version.attributes().tags().isEmpty()) {
            answer.with("x-amz-tagging-count", version.attributes().tags().size());
        }
        version.file().ifPresent(file -> LockHeaders.add(answer, file.lock()));
        return withEncryption(withVersion(answer, version));
    }

    /** Encodes a value that is not printable ASCII as S3 does (RFC 2047). */
    private static String encode(String value) {
        return PRINTABLE.matcher(value).matches() ? value
                : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(value.getBytes(UTF_8)) + "?=";
    }
}
