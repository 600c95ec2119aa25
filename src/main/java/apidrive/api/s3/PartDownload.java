package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.api.s3.request.S3Request;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.ObjectKey;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import org.gaul.s3proxy.checksum.FlexChecksum;
import org.gaul.s3proxy.checksum.MpuChecksums;

/**
 * Translates {@code ?partNumber} of a multipart object, which S3Proxy refuses, into the range of that part.
 *
 * @param checksumType {@code COMPOSITE} or {@code FULL_OBJECT}, if the object has a checksum and the client asks
 */
record PartDownload(S3Request request, List<Multipart.Part> parts, int index, Optional<String> checksumType) {
    private static final String CHECKSUM_MODE = "x-amz-checksum-mode";

    /** Returns empty unless the request reads a part of a multipart object. Parts are counted from 1, without gaps. */
    static Optional<PartDownload> of(S3Storage storage, S3Call call) {
        S3Request request = call.request();
        if (request.parameter("partNumber").isEmpty() || !List.of("GET", "HEAD").contains(request.method())) {
            return Optional.empty();
        }
        if (request.header("Range").isPresent()) {
            throw MALFORMED.because("a request has either partNumber or Range");
        }
        int number = MultipartUploads.partNumber(request);
        ObjectKey key = call.key(request.bucket(), request.key());
        Optional<String> versionId = request.parameter("versionId");
        List<Multipart.Part> parts = storage.multiparts().partsOfObject(key, versionId, call.caller());
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        if (number > parts.size()) {
            throw new S3ProxyException(S3ErrorCode.INVALID_PART);
        }
        Optional<String> checksumType = request.header(CHECKSUM_MODE)
                .flatMap(mode -> storage.keys().find(key, versionId, call.caller()))
                .flatMap(version -> version.attributes().checksum().values().stream().findAny())
                .map(MpuChecksums::checksumType);
        return Optional.of(new PartDownload(request, parts, number - 1, checksumType));
    }

    /** Sets the headers that describe the part, and returns the request for its range. */
    S3Request asRange(HttpServletResponse response) {
        Multipart.Part part = parts.get(index);
        long first = parts.stream().limit(index).mapToLong(Multipart.Part::size).sum();
        Map<String, String> headers = new HashMap<>(request.headers());
        if (parts.size() > 1 || part.size() > 0) {  // an empty object has no ranges
            headers.put("range", "bytes=" + first + "-" + (first + part.size() - 1));
        }
        if (!headers.containsKey("if-unmodified-since")) {  // the range is wrong if the object has been replaced
            headers.putIfAbsent("if-match",
                    '"' + Multipart.entityTag(parts.stream().map(Multipart.Part::md5).toList()) + '"');
        }
        response.setHeader("x-amz-mp-parts-count", Integer.toString(parts.size()));
        if (headers.remove(CHECKSUM_MODE) != null) {
            checksumType.ifPresent(type -> response.setHeader("x-amz-checksum-type", type));
            part.checksum().forEach((name, value) -> response.setHeader(FlexChecksum.valueOf(name).header(), value));
        }
        Map<String, String> parameters = new HashMap<>(request.parameters());
        parameters.remove("partNumber");
        return new S3Request(request.identity(), request.method(), request.bucket(), request.key(), headers,
                parameters, request.body());
    }

    /** Corrects the answer to HEAD, in which S3Proxy ignores the range. */
    void setLength(HttpServletResponse response) {
        if (response.getStatus() == HttpServletResponse.SC_OK && request.method().equals("HEAD")) {
            response.setHeader("Content-Length", Long.toString(parts.get(index).size()));
        }
    }
}
