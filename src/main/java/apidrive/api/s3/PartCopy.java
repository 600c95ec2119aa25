package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.RANGE_NOT_SATISFIABLE;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Operation;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.http.Answer;
import apidrive.http.download.ByteRanges;
import apidrive.object.BlockStream;
import apidrive.object.read.RangeReader;

/** Stores an object, or a range of it, as a part. The part has its own chunks, and does not depend on its source. */
record PartCopy(S3Storage storage, S3Call call) {
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,18})-(\\d{1,18})");

    Answer copy() throws IOException {
        CopySource from = CopySource.of(call);
        KeyVersion source = from.require(storage.keys().find(from.key(), from.versionId(), from.drive().caller()));
        ByteRanges.Span span = call.request().header(Operation.COPY_SOURCE + "-range")
                .map(range -> span(range, source.size())).orElse(new ByteRanges.Span(0, source.size() - 1));
        FileVersion file = source.file().orElseThrow(() -> MALFORMED.because("the source is a folder"));
        try (RangeReader bytes = from.drive().open(from.key().path(), file).openRange(span.first(), span.last() + 1)) {
            Multipart.Part part = new MultipartUploads(storage, call).store(new BlockStream(() -> {
                call.slow().keepAlive(() -> withHeaders(Answer.of(SC_OK), source));
                return bytes.next();
            }), span.length(), Map::of);
            return withHeaders(call.answer(MultipartUploads.describe(S3Xml.root("CopyPartResult"), part)),
                    source);
        }
    }

    private static Answer withHeaders(Answer answer, KeyVersion source) {
        return ObjectHeaders.withEncryption(CopySource.withVersion(answer, source));
    }

    private static ByteRanges.Span span(String text, long size) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            throw MALFORMED.because("the range of the source must have the form bytes=first-last");
        }
        ByteRanges.Span span = new ByteRanges.Span(Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
        if (span.length() <= 0 || span.last() >= size) {
            throw RANGE_NOT_SATISFIABLE.because("the source has only " + size + " bytes");
        }
        return span;
    }
}
