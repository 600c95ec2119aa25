package apidrive.api.s3;

import static apidrive.api.s3.Xml.element;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.api.s3.request.S3Request;
import apidrive.directory.s3.KeyVersion;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.Multiparts;
import apidrive.http.LargeBodies;
import jakarta.servlet.http.HttpServletRequest;
import org.gaul.s3proxy.checksum.FlexChecksum;
import org.gaul.s3proxy.checksum.MpuChecksums;

/**
 * Answers ListParts, UploadPartCopy and CompleteMultipartUpload. S3Proxy's versions do not paginate, take checksums
 * from the client instead of the stored bytes, and send nothing while a large object is read.
 */
record MultipartRoutes(S3Storage storage, S3Call call, String objectUrl, HandlerResponse response) {
    private static final int MAX_LISTED = 1_000;

    static boolean claims(S3Request request) {
        boolean isCopy = request.method().equals("PUT") && request.header(PartCopy.SOURCE_HEADER).isPresent();
        return request.parameter("uploadId").isPresent()
                && (isCopy || List.of("GET", "POST").contains(request.method()));
    }

    void answer(HttpServletRequest http, LargeBodies bodies) throws IOException {
        bodies.read(call.request().body(), Handler.MAX_XML_BYTES, body -> {
            List<ListedPart> listed = call.request().method().equals("POST") ? ListedPart.parse(body) : List.of();
            new SlowAnswer(http, response).send(onProgress -> switch (call.request().method()) {
                case "GET" -> listParts();
                case "PUT" -> copyPart(onProgress);
                default -> complete(listed, onProgress);
            });
            return null;
        });
    }

    private String listParts() {
        int after = call.request().number("part-number-marker").orElse(0);
        int limit = Math.min(MAX_LISTED, call.request().number("max-parts").orElse(MAX_LISTED));
        Multiparts.WithParts stored = new MultipartUploads(storage, call).withParts(after, limit + 1);
        Multipart upload = stored.upload().requireUnfinished();
        List<Multipart.Part> rest = stored.parts();
        List<Multipart.Part> page = rest.subList(0, Math.min(limit, rest.size()));
        return Xml.root("ListPartsResult", bucketAndKey(), element("UploadId", upload.id()),
                element("StorageClass", "STANDARD"), element("PartNumberMarker", after),
                element("NextPartNumberMarker", page.isEmpty() ? after : page.get(page.size() - 1).number()),
                element("MaxParts", limit), element("IsTruncated", rest.size() > limit),
                upload.settings().checksumAlgorithm().map(name -> element("ChecksumAlgorithm", name)).orElse(""),
                page.stream().map(part -> "<Part>" + element("PartNumber", part.number()) + details(part)
                        + element("Size", part.size()) + "</Part>").collect(Collectors.joining()));
    }

    private String copyPart(Runnable onProgress) {
        PartCopy copy = new PartCopy(storage, call);
        KeyVersion source = copy.source();
        Optional.ofNullable(ObjectHeaders.versionId(source))
                .ifPresent(id -> response.setHeader("x-amz-copy-source-version-id", id));
        return Xml.root("CopyPartResult", details(copy.copy(source, onProgress)));
    }

    private String complete(List<ListedPart> parts, Runnable onProgress) throws IOException {
        Multipart.Result result = new MultipartCompletion(storage, call).complete(parts, onProgress);
        if (!result.versionId().equals(KeyVersion.NULL_ID)) {
            response.setHeader("x-amz-version-id", result.versionId());
        }
        String type = result.checksum().values().stream()
                .map(value -> element("ChecksumType", MpuChecksums.checksumType(value))).findAny().orElse("");
        return Xml.root("CompleteMultipartUploadResult", element("Location", objectUrl), bucketAndKey(),
                element("ETag", '"' + result.entityTag() + '"'), checksum(result.checksum()), type);
    }

    private String bucketAndKey() {
        return element("Bucket", call.request().bucket()) + element("Key", call.request().key());
    }

    private static String details(Multipart.Part part) {
        return element("LastModified", Xml.TIME.format(part.storedAt())) + element("ETag", '"' + part.md5() + '"')
                + checksum(part.checksum());
    }

    private static String checksum(Map<String, String> byAlgorithm) {
        return byAlgorithm.entrySet().stream()
                .map(sum -> element(FlexChecksum.valueOf(sum.getKey()).element(), sum.getValue()))
                .collect(Collectors.joining());
    }
}
