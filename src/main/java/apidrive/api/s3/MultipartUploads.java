package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.zip.CheckedInputStream;

import apidrive.api.s3.request.S3Request;
import apidrive.common.tree.Label;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.Multiparts;
import apidrive.directory.s3.ObjectKey;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.checksum.FlexChecksum;
import software.amazon.awssdk.checksums.SdkChecksum;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/** Starts, lists and aborts multipart uploads, and stores their parts. */
record MultipartUploads(S3Storage storage, S3Call call) {
    static final int MAX_PARTS = 10_000;

    /** Returns the id of a new upload. */
    String start(CreateMultipartUploadRequest create) {
        Multipart.Settings settings = new Multipart.Settings(ObjectHeaders.label(create.contentType(), call.request()),
                ObjectHeaders.metadata(create.metadata()), Tagging.ofHeader(call.request()),
                Optional.ofNullable(create.checksumAlgorithmAsString()),
                create.checksumType() == ChecksumType.FULL_OBJECT);
        return storage.multiparts().start(key(), call.caller(), settings).id().toString();
    }

    void abort() {
        storage.multiparts().abort(call.space(), unfinished().id(), call.caller());
    }

    UploadPartResponse uploadPart(InputStream bytes, HttpServletResponse response) {
        Multipart.Part part = store(bytes, call.request().body().length().orElse(-1));
        part.checksum().forEach((name, value) -> response.setHeader(FlexChecksum.valueOf(name).header(), value));
        return UploadPartResponse.builder().eTag(part.md5()).build();
    }

    /** Stores the part that the request names, with the checksum that its upload needs. {@code length} may be -1. */
    Multipart.Part store(InputStream bytes, long length) {
        int number = partNumber(call.request());
        Multipart upload = unfinished();
        Optional<String> algorithm = upload.settings().checksumAlgorithm();
        Optional<SdkChecksum> checksum = algorithm.map(name -> FlexChecksum.valueOf(name).newChecksum());
        InputStream summed = checksum.isEmpty() ? bytes : new CheckedInputStream(bytes, checksum.get());
        LongSupplier room = () -> storage.multiparts().room(upload, call.caller(), number);
        try {
            return call.drive().write(new Destination<>(call.space(), room, draft -> {
                Map<String, String> sums = checksum.map(sum -> Map.of(algorithm.get(), MultipartChecksum.text(sum)))
                        .orElseGet(this::sentChecksum);
                return storage.multiparts().putPart(upload, call.caller(), number, draft, sums);
            }), new Upload(summed, length, Label.NONE, Map.of()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the upload that the request names, which may be complete. */
    Multiparts.WithParts withParts() {
        return withParts(0, MAX_PARTS);
    }

    /** Returns the upload that the request names, with at most {@code limit} parts above a number. */
    Multiparts.WithParts withParts(int after, int limit) {
        return storage.multiparts().getWithParts(key(), id(), call.caller(), after, limit);
    }

    /** Returns the parameter {@code partNumber}. Throws MALFORMED. */
    static int partNumber(S3Request request) {
        return request.number("partNumber").filter(number -> number >= 1 && number <= MAX_PARTS)
                .orElseThrow(() -> MALFORMED.because("partNumber must be between 1 and " + MAX_PARTS));
    }

    private Map<String, String> sentChecksum() {
        return call.request().body().checksum().filter(sum -> call.request().isUpload())
                .map(sum -> Map.of(sum.algorithm().name(), sum.value())).orElse(Map.of());
    }

    private Multipart unfinished() {
        return storage.multiparts().get(key(), id(), call.caller()).requireUnfinished();
    }

    private ObjectKey key() {
        return call.key(call.request().bucket(), call.request().key());
    }

    private UUID id() {
        try {
            return UUID.fromString(call.request().parameter("uploadId").orElseThrow());
        } catch (IllegalArgumentException e) {
            throw Multipart.notFound();
        }
    }
}
