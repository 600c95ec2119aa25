package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

import apidrive.api.s3.convert.LockHeaders;
import apidrive.api.s3.convert.MultipartChecksum;
import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.format.ChecksumAlgorithm;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.S3Request;
import apidrive.api.s3.request.VerifiedBody;
import apidrive.common.text.UpperCase;
import apidrive.common.tree.Label;
import apidrive.common.wire.HashingStream;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;

/** Starts and aborts multipart uploads, and stores and lists their parts. */
record MultipartUploads(S3Storage storage, S3Call call) {

    private static final int MAX_LISTED = 1_000;
    private static final String ALGORITHM = "x-amz-checksum-algorithm";

    Answer start() {
        S3Request request = call.request();
        Optional<ChecksumAlgorithm> algorithm = request.header(ALGORITHM).map(name -> ChecksumAlgorithm.named(name)
                .orElseThrow(() -> Features.notImplemented("This checksum algorithm")));
        boolean isFull = isFullChecksum(algorithm);
        Multipart upload = storage.multiparts().start(call.key(), call.caller(),
                new Multipart.Settings(ObjectHeaders.label(request), ObjectHeaders.metadata(request),
                        Tagging.ofHeader(request), algorithm.map(ChecksumAlgorithm::name), isFull,
                        Acls.ofHeader(request), LockHeaders.read(request)));
        Answer answer = call.answer(root("InitiateMultipartUploadResult").add("UploadId", upload.id()));
        algorithm.ifPresent(chosen -> answer.with(ALGORITHM, chosen)
                .with(ObjectHeaders.CHECKSUM_TYPE, isFull ? "FULL_OBJECT" : "COMPOSITE"));
        return ObjectHeaders.withEncryption(new ExpiryHeaders(storage, call).add(answer, upload));
    }

    Answer abort() {
        storage.multiparts().abort(call.space(), unfinished().id(), call.caller());
        return Answer.of(SC_NO_CONTENT);
    }

    Answer uploadPart() throws IOException {
        VerifiedBody body = call.request().body();
        Multipart.Part part = store(body, body.length().orElse(-1), body::checksum);
        return ObjectHeaders.withEncryption(
                ObjectHeaders.withChecksum(Answer.of(SC_OK).with("ETag", '"' + part.md5() + '"'), part.checksum()));
    }

    Answer listParts() {
        int after = call.request().number("part-number-marker").orElse(0);
        int limit = Math.min(MAX_LISTED, call.request().number("max-parts").orElse(MAX_LISTED));
        Multiparts.WithParts stored = withParts(after, limit + 1);
        Multipart upload = stored.upload().requireUnfinished();
        List<Multipart.Part> page = stored.parts().stream().limit(limit).toList();
        Answer answer = call.answer(root("ListPartsResult").add("UploadId", upload.id()).add(call.owner("Initiator"))
                .add(call.owner("Owner")).add("StorageClass", ObjectHeaders.storageClass(upload.settings().label()))
                .add("PartNumberMarker", after)
                .add("NextPartNumberMarker", page.isEmpty() ? after : page.getLast().number())
                .add("MaxParts", limit).add("IsTruncated", stored.parts().size() > limit)
                .add("ChecksumAlgorithm", upload.settings().checksumAlgorithm())
                .addAll(page.stream().map(part -> describe(XmlElement.of("Part").add("PartNumber", part.number()),
                        part).add("Size", part.size()))));
        return new ExpiryHeaders(storage, call).add(answer, upload);
    }

    /**
     * Stores the part that the request names, with the checksum that its upload needs.
     *
     * @param length       -1 if it is unknown
     * @param sentChecksum returns the client's checksum after the bytes are read; it is kept if the upload needs none
     */
    Multipart.Part store(InputStream bytes, long length, Supplier<Map<String, String>> sentChecksum)
            throws IOException {
        int number = partNumber(call.request());
        Multipart upload = unfinished();
        Optional<String> algorithm = upload.settings().checksumAlgorithm();
        Optional<MessageDigest> checksum = algorithm.map(name -> ChecksumAlgorithm.valueOf(name).begin());
        HashingStream summed = HashingStream.of(bytes);
        checksum.ifPresent(summed.hasher()::add);
        Supplier<Map<String, String>> sums = checksum.isEmpty() ? sentChecksum : () -> Map.of(algorithm.get(),
                Base64.getEncoder().encodeToString(summed.hasher().digest(checksum.get().getAlgorithm())));
        long room = call.drive().needsEarlyCheck(call.space(), length)
                ? storage.multiparts().room(upload, call.caller(), number) : Long.MAX_VALUE;
        Destination part =
                new Destination(call.space(), room, () -> storage.multiparts().requireAccess(upload, call.caller()));
        return call.drive().parts().store(part, new Upload(summed, length, Label.NONE, Map.of()))
                .commit(draft -> storage.multiparts().putPart(upload, call.caller(), number, draft, sums.get()));
    }

    /** Returns the upload that the request names, with at most {@code limit} parts above a number. */
    Multiparts.WithParts withParts(int after, int limit) {
        return storage.multiparts().getWithParts(call.key(), id(), call.caller(), after, limit);
    }

    /** Returns a root element with the bucket and the key. */
    XmlElement root(String name) {
        return S3Xml.root(name).add("Bucket", call.bucket()).add("Key", call.request().key());
    }

    /** Adds the time, the ETag and the checksum of a part. */
    static XmlElement describe(XmlElement element, Multipart.Part part) {
        return MultipartChecksum.add(element.add("LastModified", ObjectHeaders.shown(part.storedAt()))
                .add("ETag", '"' + part.md5() + '"'), part.checksum());
    }

    /** Returns the parameter {@code partNumber}. Throws MALFORMED. */
    static int partNumber(S3Request request) {
        return request.number("partNumber").filter(number -> number >= 1 && number <= Multipart.MAX_PARTS)
                .orElseThrow(() -> MALFORMED.because("partNumber must be between 1 and " + Multipart.MAX_PARTS));
    }

    /** As at Amazon, only a CRC can cover the whole object, and a CRC-64 always does. */
    private boolean isFullChecksum(Optional<ChecksumAlgorithm> algorithm) {
        List<String> possible = algorithm.map(chosen -> switch (chosen) {
            case CRC32, CRC32C -> List.of("COMPOSITE", "FULL_OBJECT");
            case CRC64NVME -> List.of("FULL_OBJECT");
            case SHA1, SHA256 -> List.of("COMPOSITE");
        }).orElse(List.of(""));
        String type = call.request().header(ObjectHeaders.CHECKSUM_TYPE).orElse(possible.get(0));
        if (!possible.contains(UpperCase.of(type))) {
            throw S3Error.INVALID_REQUEST.because("The type of the checksum does not fit " + ALGORITHM + ".");
        }
        return type.equalsIgnoreCase("FULL_OBJECT");
    }

    private Multipart unfinished() {
        return storage.multiparts().get(call.key(), id(), call.caller()).requireUnfinished();
    }

    private UUID id() {
        try {
            return UUID.fromString(call.request().parameter("uploadId").orElseThrow());
        } catch (IllegalArgumentException _) {
            throw Multipart.notFound();
        }
    }
}
