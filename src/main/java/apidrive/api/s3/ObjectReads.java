package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.RANGE_NOT_SATISFIABLE;
import static jakarta.servlet.http.HttpServletResponse.SC_NOT_MODIFIED;
import static jakarta.servlet.http.HttpServletResponse.SC_PARTIAL_CONTENT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.S3Conditions;
import apidrive.api.s3.format.ChecksumAlgorithm;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Failure;
import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.common.text.LowerCase;
import apidrive.common.tree.Label;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.download.ByteRanges;
import apidrive.object.read.RangeReader;

/** Answers GetObject and HeadObject. */
record ObjectReads(S3Storage storage, S3Call call) {
    /** The headers that a parameter such as {@code response-content-type} replaces. */
    private static final List<String> REPLACEABLE =
            Stream.concat(Stream.of("Content-Type", Label.CONTENT_ENCODING), ObjectHeaders.STORED.stream()).toList();

    /** Returns the version that was found; throws the error of S3 if it is missing or a delete marker. */
    static KeyVersion require(Optional<String> versionId, Optional<KeyVersion> found) {
        KeyVersion version = found.orElseThrow(() -> versionId.isEmpty()
                ? S3Error.NO_SUCH_KEY.because("The specified key does not exist.")
                : S3Error.NO_SUCH_VERSION.because("The specified version does not exist."));
        if (version.isDeleteMarker()) {
            S3Failure failure = versionId.isEmpty() ? S3Error.NO_SUCH_KEY.because("The specified key does not exist.")
                    : S3Error.METHOD_NOT_ALLOWED.because("The version is a delete marker.");
            throw failure.withHeader(ObjectHeaders.DELETE_MARKER, "true")
                    .withHeader(ObjectHeaders.VERSION_ID, version.id());
        }
        return version;
    }

    /** Returns the version that the request names, or else the latest one. */
    KeyVersion find() {
        Optional<String> versionId = call.request().parameter("versionId");
        return require(versionId, storage.keys().find(call.key(), versionId, call.caller()));
    }

    Answer read() {
        S3Request request = call.request();
        KeyVersion version = find();
        Answer answer = new ExpiryHeaders(storage, call).add(ObjectHeaders.ofDownload(version), version);
        if (S3Conditions.of(request, "").isNotModified(version)) {
            return answer.status(SC_NOT_MODIFIED).without("Content-Type").without(Label.CONTENT_ENCODING);
        }
        for (String header : REPLACEABLE) {
            String name = "response-" + LowerCase.of(header);
            request.parameter(name).ifPresent(value -> answer.with(header, RequestHead.headerValue(name, value)));
        }
        Optional<ByteRanges.Span> range =
                request.parameter("partNumber").isPresent() ? part(version, answer) : range(version, answer);
        range.ifPresent(span -> answer.status(SC_PARTIAL_CONTENT).with("Content-Range", span.of(version.size())));
        ByteRanges.Span span = range.orElse(new ByteRanges.Span(0, version.size() - 1));
        answer.with("Content-Length", span.length());
        return request.method().equals("HEAD") || span.length() == 0 ? answer
                : answer.body(open(version.file().orElseThrow(), span)::writeTo);
    }

    /** Returns the range that the client wants; empty for the whole object, which alone gets its checksum. */
    private Optional<ByteRanges.Span> range(KeyVersion version, Answer answer) {
        Optional<ByteRanges.Span> range = call.request().header("Range")
                .filter(_ -> S3Conditions.rangeApplies(call.request(), version))
                .flatMap(field -> ByteRanges.parseOne(field, version.size()));
        if (range.filter(span -> span.length() < version.size()).isEmpty()) {
            addChecksum(answer, version, version.attributes().checksum());
        }
        return range;
    }

    /** Returns the range of a part; empty for the whole object. Parts are counted from 1, without gaps. */
    private Optional<ByteRanges.Span> part(KeyVersion version, Answer answer) {
        if (call.request().header("Range").isPresent()) {
            throw MALFORMED.because("a request has either partNumber or Range");
        }
        int number = MultipartUploads.partNumber(call.request());
        Optional<Multipart.PartPage> page = storage.multiparts().partsOf(version, number - 1, 1);
        if (number > page.map(Multipart.PartPage::total).orElse(1)) {
            throw S3Error.INVALID_PART.because("The object has no part " + number + ".");
        }
        if (page.isEmpty()) {
            return range(version, answer);
        }
        Multipart.Part part = page.get().parts().get(0);
        addChecksum(answer.with("x-amz-mp-parts-count", page.get().total()), version, part.checksum());
        if (part.size() == 0 && version.size() > 0) {
            throw RANGE_NOT_SATISFIABLE.because("the part is empty");
        }
        long first = page.get().offset();
        return Optional.of(new ByteRanges.Span(first, first + part.size() - 1)).filter(span -> span.length() > 0);
    }

    private void addChecksum(Answer answer, KeyVersion version, Map<String, String> checksum) {
        if (call.request().header("x-amz-checksum-mode").filter("ENABLED"::equalsIgnoreCase).isPresent()) {
            ObjectHeaders.withChecksum(answer, checksum);
            version.attributes().checksum().values()
                    .forEach(value -> answer.with(ObjectHeaders.CHECKSUM_TYPE, ChecksumAlgorithm.type(value)));
        }
    }

    /** Waits for the first bytes, so that a failure to read them is still answered with an error. */
    private RangeReader open(FileVersion file, ByteRanges.Span span) {
        call.drive().admission().beginTransfer(span.length());
        RangeReader bytes = call.drive().open(call.key().path(), file).openRange(span.first(), span.last() + 1);
        RequestScope.onEnd(bytes::close);
        return bytes.await();
    }
}
