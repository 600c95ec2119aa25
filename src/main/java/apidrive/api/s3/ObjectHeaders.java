package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.common.tree.Label;
import apidrive.common.wire.HeaderText;
import apidrive.directory.Bucket;
import apidrive.directory.FileVersion;
import apidrive.directory.s3.KeyVersion;
import apidrive.directory.s3.StatMetadata;
import apidrive.http.MetadataHeaders;
import org.gaul.s3proxy.checksum.FlexChecksum;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Converts between the headers of an S3 object and its version in the directory. */
final class ObjectHeaders {

    private static final String EMPTY_MD5 = "d41d8cd98f00b204e9800998ecf8427e";
    private static final String FOLDER_TYPE = "application/x-directory";
    private static final String CACHE_CONTROL = "Cache-Control";
    private static final String DISPOSITION = "Content-Disposition";
    private static final String LANGUAGE = "Content-Language";
    private static final String EXPIRES = "Expires";
    private static final int MAX_HEADER_LENGTH = 2_048;  // all must fit into the 32 KiB of a response's headers
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");

    private ObjectHeaders() {
    }

    /** Returns the media type, which may be null, with the standard headers that are stored. Throws MALFORMED. */
    static Label label(String mediaType, S3Request request) {
        Map<String, String> headers = new HashMap<>();
        for (String name : List.of(CACHE_CONTROL, DISPOSITION, LANGUAGE, EXPIRES)) {
            request.header(name).ifPresent(value -> headers.put(name, value));
        }
        if (headers.values().stream().anyMatch(value -> value.length() > MAX_HEADER_LENGTH)) {
            throw MALFORMED.because("a stored header has at most " + MAX_HEADER_LENGTH + " characters");
        }
        String encodings = Stream.of(request.header(Label.CONTENT_ENCODING).orElse("").split(","))
                .filter(name -> !name.strip().equalsIgnoreCase("aws-chunked")).collect(Collectors.joining(","));
        return new Label(Label.of(mediaType, null).mediaType(), Optional.empty(), headers)
                .withContentEncoding(encodings.strip());
    }

    /** Returns the client's part of the metadata that S3Proxy has read, with names in lower case. */
    static Map<String, String> metadata(Map<String, String> sent) {
        Map<String, String> metadata = new HashMap<>();
        sent.forEach((name, value) -> metadata.put(name.toLowerCase(Locale.ROOT), HeaderText.decode(value)));
        metadata.keySet().removeIf(name -> name.startsWith(FlexChecksum.METADATA_PREFIX));
        if (metadata.entrySet().stream().anyMatch(one -> (one.getKey() + one.getValue()).contains("\0"))) {
            throw MALFORMED.because("the metadata contains U+0000");
        }
        return MetadataHeaders.requireSize(metadata);
    }

    /** The ETag, in its quotes. A folder, which has no file, is an empty object. */
    static String entityTag(Optional<FileVersion> file) {
        return '"' + file.map(FileVersion::entityTagOfS3).orElse(EMPTY_MD5) + '"';
    }

    /** The value of {@code x-amz-version-id}; null in a bucket that never had versioning. */
    static String versionId(KeyVersion version) {
        return version.bucket().versioning() == Bucket.Versioning.NEVER ? null : version.id();
    }

    /** The value of {@code x-amz-version-id} after a write; null unless versioning is enabled. */
    static String newVersionId(KeyVersion version) {
        return version.id().equals(KeyVersion.NULL_ID) ? null : version.id();
    }

    /** The time of a version, with the precision of HTTP dates. */
    static Instant lastModified(KeyVersion version) {
        return version.storedAt().truncatedTo(ChronoUnit.SECONDS);
    }

    static Label label(KeyVersion version) {
        return version.file().map(file -> file.object().label()).orElseGet(() -> Label.of(FOLDER_TYPE, null));
    }

    /** Returns the headers of a download of the whole object. */
    @SuppressWarnings("deprecation")  // S3Proxy ignores expiresString
    static GetObjectResponse.Builder response(KeyVersion version) {
        Label label = label(version);
        Map<String, String> headers = label.headers();
        return GetObjectResponse.builder().contentLength(version.size()).contentType(label.mediaType())
                .eTag(entityTag(version.file())).lastModified(lastModified(version)).versionId(versionId(version))
                .cacheControl(headers.get(CACHE_CONTROL)).contentDisposition(headers.get(DISPOSITION))
                .contentLanguage(headers.get(LANGUAGE)).contentEncoding(headers.get(Label.CONTENT_ENCODING))
                .expires(Optional.ofNullable(headers.get(EXPIRES)).flatMap(RequestHead::date).orElse(null))
                .metadata(responseMetadata(version));
    }

    /** S3Proxy expects the checksum among the metadata. */
    private static Map<String, String> responseMetadata(KeyVersion version) {
        Map<String, String> fields = new HashMap<>();
        version.file().map(StatMetadata::of).orElse(Map.of()).forEach((name, value) -> {
            if (MetadataHeaders.isHeaderName(name) && !name.startsWith(FlexChecksum.METADATA_PREFIX)) {
                fields.put(name, encode(value));
            }
        });
        version.attributes().checksum()
                .forEach((algorithm, value) -> fields.put(FlexChecksum.valueOf(algorithm).metadataKey(), value));
        return fields;
    }

    /** Encodes a value that is not printable ASCII as S3 does (RFC 2047). */
    private static String encode(String value) {
        return PRINTABLE.matcher(value).matches() ? value
                : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(value.getBytes(UTF_8)) + "?=";
    }
}
