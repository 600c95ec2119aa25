package apidrive.api.s3.convert;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.s3.KeyVersion;

/** The conditions of a read or of a copy's source (RFC 9110 §13.2.2). */
public record S3Conditions(Optional<String> ifMatch, Optional<String> ifNoneMatch, Optional<Instant> ifModifiedSince,
        Optional<Instant> ifUnmodifiedSince) {
    /** Reads the headers whose names begin with {@code prefix}. An invalid date is ignored (RFC 9110 §13.1.3). */
    public static S3Conditions of(S3Request request, String prefix) {
        return new S3Conditions(request.header(prefix + "if-match"), request.header(prefix + "if-none-match"),
                request.header(prefix + "if-modified-since").flatMap(RequestHead::date),
                request.header(prefix + "if-unmodified-since").flatMap(RequestHead::date));
    }

    /** Returns the conditions of a request that writes an object, which the directory checks in its transaction. */
    public static Precondition ofWrite(S3Request request) {
        Optional<String> ifMatch = request.header("If-Match");
        Optional<String> ifNoneMatch = request.header("If-None-Match");
        return current -> {
            if (current.isPresent()) {
                require(ifMatch.map(tags -> matches(tags, current)).orElse(true));
                require(ifNoneMatch.map(tags -> !matches(tags, current)).orElse(true));
            } else if (ifMatch.isPresent()) {
                throw FILE_NOT_FOUND.because("If-Match needs an object that exists");
            }
        };
    }

    /**
     * Returns the condition of a deletion; empty if it has none. A delete marker has no tag, size or time to match.
     *
     * @param modified an HTTP date
     */
    public static Optional<Consumer<KeyVersion>> ofDelete(Optional<String> tags, Optional<String> size,
            Optional<String> modified) {
        if (tags.isEmpty() && size.isEmpty() && modified.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(version -> {
            boolean isObject = !version.isDeleteMarker();
            tags.ifPresent(sent -> require(sent.equals("*") || isObject && matches(sent, version.file())));
            size.ifPresent(sent -> require(isObject && sent.equals(Long.toString(version.size()))));
            modified.map(RequestHead::date).ifPresent(sent ->
                    require(isObject && sent.equals(Optional.of(ObjectHeaders.lastModified(version)))));
        });
    }

    /** Whether a request's Range applies: {@code If-Range} is missing, or names this version (RFC 9110 §13.1.5). */
    public static boolean rangeApplies(S3Request request, KeyVersion version) {
        return request.header("If-Range").map(sent -> RequestHead.date(sent)
                .map(ObjectHeaders.lastModified(version)::equals)
                .orElseGet(() -> !sent.equals("*") && matches(sent, version.file()))).orElse(true);
    }

    /** Whether the client already has this version. Throws PRECONDITION_FAILED if it expects another one. */
    public boolean isNotModified(KeyVersion version) {
        Instant modified = ObjectHeaders.lastModified(version);
        require(ifMatch.map(tags -> matches(tags, version.file()))
                .orElse(ifUnmodifiedSince.filter(modified::isAfter).isEmpty()));
        return ifNoneMatch.map(tags -> matches(tags, version.file()))
                .orElse(ifModifiedSince.filter(time -> !modified.isAfter(time)).isPresent());
    }

    /** Throws PRECONDITION_FAILED unless a version meets all conditions. */
    public void require(KeyVersion version) {
        require(!isNotModified(version));
    }

    /** S3 clients send entity tags with or without quotes. */
    private static boolean matches(String tags, Optional<FileVersion> file) {
        String actual = ObjectHeaders.entityTag(file);
        return Stream.of(tags.split(",")).map(String::strip)
                .anyMatch(tag -> tag.equals("*") || actual.equals(tag) || actual.equals('"' + tag + '"'));
    }

    private static void require(boolean isMet) {
        if (!isMet) {
            throw PRECONDITION_FAILED.because("the object does not meet a condition of the request");
        }
    }
}
