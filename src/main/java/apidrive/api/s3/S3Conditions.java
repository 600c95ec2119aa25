package apidrive.api.s3;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.directory.FileVersion;
import apidrive.directory.Precondition;
import apidrive.directory.s3.KeyVersion;

/** The conditions of a read or of a copy's source (RFC 9110 §13.2.2); each may be null. */
record S3Conditions(String ifMatch, String ifNoneMatch, Instant ifModifiedSince, Instant ifUnmodifiedSince) {

    /** Returns the conditions of a request that writes an object, which the directory checks in its transaction. */
    static Precondition ofWrite(S3Request request) {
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

    /** Returns the conditions of a request that deletes an object. */
    static Consumer<KeyVersion> ofDelete(S3Request request) {
        return version -> {
            request.header("If-Match").ifPresent(tags -> require(matches(tags, version.file())));
            request.header("x-amz-if-match-size")
                    .ifPresent(size -> require(size.equals(Long.toString(version.size()))));
            request.header("x-amz-if-match-last-modified-time").map(RequestHead::date)
                    .ifPresent(time -> require(time.equals(Optional.of(ObjectHeaders.lastModified(version)))));
        };
    }

    /** Whether the client already has this version. Throws PRECONDITION_FAILED if it expects another one. */
    boolean isNotModified(KeyVersion version) {
        Instant modified = ObjectHeaders.lastModified(version);
        require(ifMatch != null ? matches(ifMatch, version.file())
                : ifUnmodifiedSince == null || !modified.isAfter(ifUnmodifiedSince));
        return ifNoneMatch != null ? matches(ifNoneMatch, version.file())
                : ifModifiedSince != null && !modified.isAfter(ifModifiedSince);
    }

    /** Throws PRECONDITION_FAILED unless the source of a copy meets all conditions. */
    void requireSource(KeyVersion version) {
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
