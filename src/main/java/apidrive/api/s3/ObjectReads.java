package apidrive.api.s3;

import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.directory.FileVersion;
import apidrive.directory.s3.KeyVersion;
import apidrive.directory.s3.ObjectKey;
import apidrive.http.download.ByteRanges;
import apidrive.object.read.RangeReader;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import org.gaul.s3proxy.blobstore.S3Exceptions;
import org.gaul.s3proxy.blobstore.SdkResponses;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Answers one HeadObject or GetObject. Closing it ends the download. */
final class ObjectReads implements AutoCloseable {

    private final S3Storage storage;
    private final S3Call call;
    private final HttpServletResponse http;
    private final List<Runnable> onClose = new ArrayList<>();

    ObjectReads(S3Storage storage, S3Call call, HttpServletResponse http) {
        this.storage = storage;
        this.call = call;
        this.http = http;
    }

    /** Returns the version that was found; throws the error of S3 if it is missing or a delete marker. */
    static KeyVersion require(ObjectKey key, String versionId, Optional<KeyVersion> found) {
        KeyVersion version = found.orElseThrow(() -> versionId == null
                ? S3Exceptions.noSuchKey(key.bucket(), key.key(), null)
                : S3Exceptions.noSuchVersion(key.bucket(), key.key(), versionId, null));
        if (version.isDeleteMarker()) {
            throw versionId == null ? S3Exceptions.noSuchKeyDeleteMarker(key.bucket(), key.key(), version.id(), null)
                    : new S3ProxyException(S3ErrorCode.METHOD_NOT_ALLOWED, "The version is a delete marker.");
        }
        return version;
    }

    /** Returns a version of an object; the latest if {@code versionId} is null. */
    KeyVersion find(String bucket, String name, String versionId) {
        ObjectKey key = call.key(bucket, name);
        return require(key, versionId, storage.keys().find(key, Optional.ofNullable(versionId), call.caller()));
    }

    HeadObjectResponse head(HeadObjectRequest head) {
        return SdkResponses.toHead(headers(find(head.bucket(), head.key(), head.versionId())).build());
    }

    ResponseInputStream<GetObjectResponse> get(GetObjectRequest get) {
        KeyVersion version = find(get.bucket(), get.key(), get.versionId());
        if (new S3Conditions(get.ifMatch(), get.ifNoneMatch(), get.ifModifiedSince(), get.ifUnmodifiedSince())
                .isNotModified(version)) {
            throw S3Exceptions.fromStatusCode(304, ObjectHeaders.entityTag(version.file()), Map.of(), null);
        }
        GetObjectResponse.Builder response = headers(version);
        ByteRanges.Span span = new ByteRanges.Span(0, version.size() - 1);
        if (get.range() != null) {
            span = ByteRanges.parse(get.range(), version.size()).stream().findFirst()
                    .orElseThrow(() -> new S3ProxyException(S3ErrorCode.INVALID_RANGE));
            response.contentLength(span.length()).contentRange(span.of(version.size()));
        }
        return new ResponseInputStream<>(response.build(), span.length() == 0 ? InputStream.nullInputStream()
                : open(call.key(get.bucket(), get.key()), version.file().orElseThrow(), span),
                Duration.ZERO);  // with a timeout, the SDK starts a thread that outlives the web application
    }

    @Override
    public void close() {
        onClose.forEach(Runnable::run);
    }

    /** Returns the headers that S3Proxy knows, and sets the others. */
    private GetObjectResponse.Builder headers(KeyVersion version) {
        http.setHeader("Accept-Ranges", "bytes");
        if (!version.attributes().tags().isEmpty()) {
            http.setHeader("x-amz-tagging-count", Integer.toString(version.attributes().tags().size()));
        }
        return ObjectHeaders.response(version);
    }

    /** Waits for the first bytes, so that a failure to read them is still answered with an error. */
    private InputStream open(ObjectKey key, FileVersion file, ByteRanges.Span span) {
        storage.responder().countDownload();
        RangeReader bytes = call.drive().open(key.path(), file).openRange(span.first(), span.last() + 1);
        onClose.add(bytes::close);
        return bytes.await().stream();
    }
}
