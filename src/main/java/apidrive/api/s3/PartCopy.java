package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.s3.request.RequestHead;
import apidrive.common.wire.HeaderText;
import apidrive.directory.FileVersion;
import apidrive.directory.s3.KeyVersion;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.ObjectKey;
import apidrive.http.FileUrl;
import apidrive.http.download.ByteRanges;
import apidrive.object.BlockStream;
import apidrive.object.read.RangeReader;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;

/** Stores an object, or a range of it, as a part. The part has its own chunks, and does not depend on its source. */
record PartCopy(S3Storage storage, S3Call call) {
    static final String SOURCE_HEADER = "x-amz-copy-source";

    private static final Pattern SOURCE = Pattern.compile("(?s)/?([^/]+)/(.+)");
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,18})-(\\d{1,18})");

    /** Returns the version that the request names, if it meets the conditions. */
    KeyVersion source() {
        ObjectKey key = key();
        Optional<String> id = Stream.of(pathAndVersion()).skip(1).findFirst();
        KeyVersion source = ObjectReads.require(key, id.orElse(null), storage.keys().find(key, id, call.caller()));
        new S3Conditions(header("-if-match").orElse(null), header("-if-none-match").orElse(null),
                header("-if-modified-since").flatMap(RequestHead::date).orElse(null),
                header("-if-unmodified-since").flatMap(RequestHead::date).orElse(null)).requireSource(source);
        return source;
    }

    /** {@code onProgress} runs for each block that is read. */
    Multipart.Part copy(KeyVersion source, Runnable onProgress) {
        ByteRanges.Span span = header("-range").map(range -> span(range, source.size()))
                .orElse(new ByteRanges.Span(0, source.size() - 1));
        FileVersion file = source.file().orElseThrow(() -> MALFORMED.because("the source is a folder"));
        try (RangeReader bytes = call.drive().open(key().path(), file).openRange(span.first(), span.last() + 1)) {
            return new MultipartUploads(storage, call).store(new BlockStream(() -> {
                onProgress.run();
                return bytes.next();
            }), span.length());
        }
    }

    private ObjectKey key() {
        Matcher path = SOURCE.matcher(FileUrl.decoded(pathAndVersion()[0].replace('+', ' ')));
        if (!path.matches()) {
            throw MALFORMED.because(SOURCE_HEADER + " must have the form bucket/key");
        }
        return call.key(path.group(1), path.group(2));
    }

    private String[] pathAndVersion() {
        return HeaderText.decode(header("").orElseThrow()).split("\\?versionId=", 2);
    }

    private Optional<String> header(String suffix) {
        return call.request().header(SOURCE_HEADER + suffix);
    }

    private static ByteRanges.Span span(String text, long size) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            throw MALFORMED.because("the range of the source must have the form bytes=first-last");
        }
        ByteRanges.Span span = new ByteRanges.Span(Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
        if (span.length() <= 0 || span.last() >= size) {
            throw new S3ProxyException(S3ErrorCode.INVALID_RANGE);
        }
        return span;
    }
}
