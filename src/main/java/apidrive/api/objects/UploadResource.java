package apidrive.api.objects;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.owner.Owner;
import apidrive.common.tree.Label;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.drive.upload.UploadLimit;
import apidrive.http.HttpDate;
import apidrive.http.PlainTypeFilter;
import apidrive.http.RequestScope;
import apidrive.http.UploadRequest;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.limit.UploadRateLimit;
import apidrive.object.resumable.Checksum;
import apidrive.object.resumable.Upload;
import apidrive.object.resumable.UploadMetadata;
import apidrive.object.resumable.Uploads;
import apidrive.object.write.ObjectWriter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.OPTIONS;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/**
 * Resumable uploads with the tus protocol 1.0 and its extensions creation, creation-with-upload,
 * creation-defer-length, expiration, checksum and termination. The URL of a finished upload reveals the URL of its
 * object.
 */
@Path(TusFilter.PATH)
public final class UploadResource {
    /** The header with the key of a private upload, which the client needs to make a file of it. */
    public static final String KEY = "Apidrive-Key";
    private static final String EXTENSIONS =
            "creation,creation-with-upload,creation-defer-length,expiration,checksum,termination";
    private static final String PART = PlainTypeFilter.PART_TYPE;
    private static final String OFFSET = "Upload-Offset";
    private static final String LENGTH = "Upload-Length";
    private static final String DEFER = "Upload-Defer-Length";
    private static final String METADATA = "Upload-Metadata";
    private static final String EXPIRES = "Upload-Expires";
    private static final String CHECKSUM = "Upload-Checksum";
    private static final String OBJECT = "Object-Location";

    private final Uploads uploads;
    private final ReplicatedChunks chunks;
    private final UploadRateLimit rateLimit;
    private final Authenticator authenticator;

    public UploadResource(Uploads uploads, ReplicatedChunks chunks, UploadRateLimit rateLimit,
            Authenticator authenticator) {
        this.uploads = uploads;
        this.chunks = chunks;
        this.rateLimit = rateLimit;
        this.authenticator = authenticator;
    }

    /** Returns the supported tus version, extensions and limits. */
    @OPTIONS
    public Response options() {
        return capabilities();
    }

    @OPTIONS
    @Path("{id}")
    public Response uploadOptions() {
        return capabilities();
    }

    /** Creates an upload, and appends the request body if there is one. */
    @POST
    public Response create(InputStream body, @QueryParam("copies") String copies, @QueryParam("ack") String ack,
            @Context HttpServletRequest request) throws IOException {
        UploadRequest.requireUnencoded(request);
        OptionalLong length = number(request, LENGTH);
        String defer = request.getHeader(DEFER);
        boolean isValid = defer == null ? length.isPresent() : length.isEmpty() && defer.strip().equals("1");
        if (!isValid) {
            throw MALFORMED.because("an upload needs either " + LENGTH + " or " + DEFER + ": 1");
        }
        String metadata = Optional.ofNullable(request.getHeader(METADATA)).orElse("");
        authenticator.find(request).ifPresent(identity -> requireAllowed(identity.limit(), metadata));
        NewUploader client = NewUploader.of(request, authenticator);
        UploadLimit limit = rateLimit.of(request, client.owner());
        limit.requireRemaining().accept(1 + ObjectWriter.chunks(Math.min(uploads.maxBytes(), length.orElse(0))));
        limit.admit().run();  // even without chunks, the release of its pin is remembered for months
        String id = uploads.create(length, UploadMetadata.label(metadata), metadata,
                ObjectResource.writeConcern(chunks, copies, ack), client.uploader(), client.owner(),
                client::requireAccess);
        boolean isPart = isPart(request);
        boolean isEmpty = length.isPresent() && length.getAsLong() == 0;
        InputStream part = isPart ? body : InputStream.nullInputStream();
        long partLength = isPart ? request.getContentLengthLong() : 0;
        Upload upload = isPart || isEmpty
                ? uploads.append(id, 0, OptionalLong.empty(), part, partLength, checksum(request), limit.admit(),
                        RequestScope.admission(request))
                : uploads.find(id);
        return describe(id, upload, Response.status(Response.Status.CREATED), request)
                .header(AuthHeaders.SECRET, client.newSecret())
                .header(HttpHeaders.LOCATION, request.getContextPath() + TusFilter.PATH + "/" + id).build();
    }

    /** Returns the upload's current offset. */
    @HEAD
    @Path("{id}")
    public Response head(@PathParam("id") String id, @Context HttpServletRequest request) {
        Upload upload = uploads.find(id);
        Response.ResponseBuilder answer = describe(id, upload, Response.ok(), request);
        upload.length().ifPresentOrElse(length -> answer.header(LENGTH, length), () -> answer.header(DEFER, 1));
        if (!upload.metadata().isEmpty()) {
            answer.header(METADATA, upload.metadata());
        }
        return answer.build();
    }

    /** Appends bytes at the upload's current offset. */
    @PATCH
    @Path("{id}")
    @Consumes(PART)
    public Response append(@PathParam("id") String id, InputStream body, @Context HttpServletRequest request)
            throws IOException {
        if (!isPart(request)) {
            // JAX-RS treats a missing media type as a wildcard
            throw UNSUPPORTED_MEDIA_TYPE.because("a part of an upload must have the media type " + PART);
        }
        UploadRequest.requireUnencoded(request);
        long offset = number(request, OFFSET)
                .orElseThrow(() -> MALFORMED.because("the field " + OFFSET + " is missing"));
        Owner owner = uploads.owner(id);
        requireTokenIfUnlimited(owner, request);
        Upload upload = uploads.append(id, offset, number(request, LENGTH), body, request.getContentLengthLong(),
                checksum(request), rateLimit.of(request, owner).admit(), RequestScope.admission(request));
        return describe(id, upload, Response.noContent(), request).build();
    }

    /** Cancels an upload, or removes the record of a finished one; its object stays. */
    @DELETE
    @Path("{id}")
    public Response delete(@PathParam("id") String id) {
        uploads.terminate(id);
        return Response.noContent().build();
    }

    /** An upload by a token of the drive has no quota, and no account whose lock would end it. */
    private void requireTokenIfUnlimited(Owner owner, HttpServletRequest request) {
        if (owner.equals(Owner.OPERATOR) && !authenticator.owner(request).equals(Owner.OPERATOR)) {
            throw FORBIDDEN.because("this upload was created with a token of the drive; send one with each part");
        }
    }

    /** A limited credential may upload only what it could then save as a file. */
    private static void requireAllowed(CredentialLimit limit, String metadata) {
        if (limit.access() == CredentialLimit.Access.READ) {
            throw limit.refusal();
        }
        if (limit.isLimited() && !(UploadMetadata.isTemporary(metadata)
                && (limit.includesPublic() || UploadMetadata.isPrivate(metadata)))) {
            throw FORBIDDEN.because("the upload of a limited credential lives at most a day, and is public only if "
                    + "its folder is; send the key private in " + METADATA);
        }
    }

    private Response capabilities() {
        return Response.noContent().header(TusFilter.VERSIONS, TusFilter.VERSION).header("Tus-Extension", EXTENSIONS)
                .header("Tus-Max-Size", uploads.maxBytes())
                .header("Tus-Checksum-Algorithm", String.join(",", Checksum.NAMES)).build();
    }

    private static Response.ResponseBuilder describe(String id, Upload upload, Response.ResponseBuilder answer,
            HttpServletRequest request) {
        Uploads.contentKey(id, upload).ifPresent(key -> answer.header(KEY, key.text()));
        upload.root().ifPresent(root -> answer.header(OBJECT, ObjectResource.location(request, root)));
        return answer.header(OFFSET, upload.received()).header(EXPIRES, HttpDate.of(upload.expiresAt()))
                .header(HttpHeaders.CACHE_CONTROL, "no-store");
    }

    private static boolean isPart(HttpServletRequest request) {
        return Label.of(request.getHeader(HttpHeaders.CONTENT_TYPE), null).plainType().equals(PART);
    }

    private static Optional<Checksum> checksum(HttpServletRequest request) {
        return Optional.ofNullable(request.getHeader(CHECKSUM)).map(Checksum::parse);
    }

    private static OptionalLong number(HttpServletRequest request, String field) {
        String text = request.getHeader(field);
        if (text == null) {
            return OptionalLong.empty();
        }
        if (!text.strip().matches("\\d{1,18}")) {
            throw MALFORMED.because("the field " + field + " is not a whole number");
        }
        return OptionalLong.of(Long.parseLong(text.strip()));
    }
}
