package apidrive.api.objects;

import java.net.URI;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.common.batch.Bulkhead;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.http.Conditions;
import apidrive.http.UploadRequest;
import apidrive.http.download.ContentHeaders;
import apidrive.http.download.RangeResponse;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;

/** Answers reads of objects, with entity tags, conditions and ranges. */
public final class ObjectDownload {
    /** The bytes of a root never change, but the media type and the file name can. */
    private static final String CACHE_CONTROL = "max-age=86400, no-transform";

    private final Bulkhead downloadLimit;

    /** {@code downloadLimit} limits concurrent downloads. */
    public ObjectDownload(Bulkhead downloadLimit) {
        this.downloadLimit = downloadLimit;
    }

    /**
     * What the client asks for in the query.
     *
     * @param download whether a browser saves the object; null if the client did not say
     * @param name     file name of the answer; null for the object's own
     */
    record Options(String download, String name) {
        private Response.ResponseBuilder describe(StoredObject object, Response.ResponseBuilder answer) {
            boolean isDownload = download != null && !download.equals("false");
            Optional<String> fileName = Label.of(null, name).fileName();
            ContentHeaders.fields(object.label(), isDownload, fileName).forEach(answer::header);
            object.label().headers().forEach(answer::header);
            return answer.tag(tag(object)).header("Accept-Ranges", "bytes")
                    .header(HttpHeaders.CACHE_CONTROL, CACHE_CONTROL)
                    .header(UploadRequest.REPR_DIGEST, "sha-256=:" + base64(object.digests().sha256())
                            + ":, sha-512=:" + base64(object.digests().sha512()) + ":");
        }
    }

    /** Returns the answer to a GET. */
    Response.ResponseBuilder get(OpenObject object, Options options, HttpServletRequest request) {
        EntityTag tag = tag(object.object());
        Response.ResponseBuilder notModified = notModified(request, tag);
        if (notModified != null) {
            return notModified;
        }
        String ifRange = request.getHeader("If-Range");
        Response.ResponseBuilder answer = options.describe(object.object(), Response.ok());
        RangeResponse ranges = RangeResponse.of(object, request,
                ifRange == null || ifRange.strip().equals(quoted(tag)), downloadLimit);
        ranges.fields().forEach((field, value) -> answer.header(field, null).header(field, value));
        return answer.status(ranges.status()).entity((StreamingOutput) ranges::writeTo);
    }

    /** Returns the answer to a HEAD. */
    Response.ResponseBuilder head(StoredObject object, Options options, HttpServletRequest request) {
        Response.ResponseBuilder notModified = notModified(request, tag(object));
        return notModified != null ? notModified
                : options.describe(object, Response.ok()).header(HttpHeaders.CONTENT_LENGTH, object.size());
    }

    /** Returns the body of an object's manifest. It counts as a download until it is written. Throws BUSY. */
    ManifestExport manifest(String name, OpenObject object, Function<ChunkId, Stream<URI>> servers,
            HttpServletRequest request) {
        return new ManifestExport(name, object, servers, downloadLimit.acquire(), request);
    }

    static EntityTag tag(StoredObject object) {
        return new EntityTag(object.digests().sha256());
    }

    /** Returns 304 if the client has these bytes, else null. Throws PRECONDITION_FAILED. */
    private static Response.ResponseBuilder notModified(HttpServletRequest request, EntityTag tag) {
        return Conditions.isNotModified(request, quoted(tag))
                ? Response.notModified(tag).header(HttpHeaders.CACHE_CONTROL, CACHE_CONTROL) : null;
    }

    private static String quoted(EntityTag tag) {
        return '"' + tag.getValue() + '"';
    }

    private static String base64(String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
