package apidrive.api.objects;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.manifest.ManifestWriter;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.Format;
import apidrive.common.wire.Lifetime;
import apidrive.directory.base.right.Caller;
import apidrive.drive.upload.UploadLimit;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.RequestScope;
import apidrive.http.UploadRequest;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ContentHeaders;
import apidrive.http.download.ObjectResponder;
import apidrive.http.limit.ClientAddressResolver;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.limit.UploadRateLimit;
import apidrive.object.ObjectDocument;
import apidrive.object.ObjectPeers;
import apidrive.object.ObjectPins;
import apidrive.object.Uploader;
import apidrive.object.owner.OwnerLimits;
import apidrive.object.owner.Room;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.write.ChunkTerms;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.UncommittedObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;

/** Stores, returns and deletes objects of any size. */
@Path("/api/drive/object")
public final class ObjectResource {
    /** The bytes of a root never change, but the media type and the file name can. */
    private static final String CACHE_CONTROL = "max-age=86400, no-transform";
    static final String PATH = "/api/drive/object/";

    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final ObjectPins pins;
    private final ObjectPeers peers;
    private final ReplicatedChunks chunks;
    private final ObjectResponder downloads;
    private final UploadRateLimit rateLimit;
    private final ClientAddresses addresses;
    private final Authenticator authenticator;
    private final OwnerLimits limits;

    public ObjectResource(ObjectWriter writer, ObjectReader reader, ObjectPins pins, ObjectPeers peers,
            ReplicatedChunks chunks, ObjectResponder downloads, UploadRateLimit rateLimit, ClientAddresses addresses,
            Authenticator authenticator, OwnerLimits limits) {
        this.writer = writer;
        this.reader = reader;
        this.pins = pins;
        this.peers = peers;
        this.chunks = chunks;
        this.downloads = downloads;
        this.rateLimit = rateLimit;
        this.addresses = addresses;
        this.authenticator = authenticator;
        this.limits = limits;
    }

    @PUT
    @Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
    public Response put(InputStream body, @QueryParam("name") String name, @QueryParam("copies") String copies,
            @QueryParam("ack") String ack, @QueryParam("lifetime") String lifetime,
            @Context HttpServletRequest httpRequest) throws IOException {
        return store(body, name, writeConcern(chunks, copies, ack), lifetime(lifetime), httpRequest);
    }

    @POST
    @Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
    public Response post(InputStream body, @QueryParam("name") String name, @QueryParam("copies") String copies,
            @QueryParam("ack") String ack, @QueryParam("lifetime") String lifetime,
            @Context HttpServletRequest httpRequest) throws IOException {
        return store(body, name, writeConcern(chunks, copies, ack), lifetime(lifetime), httpRequest);
    }

    /**
     * Returns all bytes or ranges. With {@code download}, a browser saves them, under {@code name} if that is given.
     */
    @GET
    @Path("{root}")
    @Produces(MediaType.WILDCARD)
    public Response get(@PathParam("root") String root, @QueryParam("download") String download,
            @QueryParam("name") String name, @Context HttpServletRequest request) {
        OpenObject open = reader.open(root);
        ObjectDigests digests = open.object().digests();
        Map<String, String> fields = new HashMap<>(ContentHeaders.fields(open.object().label(),
                download != null && !download.equals("false"), Label.of(null, name).fileName()));
        digests.sha256().ifPresent(sha256 -> fields.put(UploadRequest.REPR_DIGEST,
                "sha-256=:" + base64(sha256) + ":, sha-512=:" + base64(digests.sha512().orElseThrow()) + ":"));
        return downloads.of(open, fields, request).with(HttpHeaders.CACHE_CONTROL, CACHE_CONTROL).toResponse();
    }

    /** Returns the headers that a GET without ranges would return. */
    @HEAD
    @Path("{root}")
    @Produces(MediaType.WILDCARD)
    public Response head(@PathParam("root") String root, @QueryParam("download") String download,
            @QueryParam("name") String name, @Context HttpServletRequest request) {
        return get(root, download, name, request);
    }

    /** Deletes the caller's object. Files and other clients' uploads with the same bytes are kept. */
    @DELETE
    @Path("{root}")
    public Response delete(@PathParam("root") String root, @Context HttpServletRequest request) {
        Caller caller = authenticator.caller(request, AuthHeaders.secret(request));
        ChunkId id = ChunkId.parse(root).orElseGet(() -> reader.open(root).object().id());
        if (!peers.delete(id, caller.uploaders().stream().map(Uploader::new).toList(), caller.isAdministrator())) {
            reader.open(id);  // throws if the bytes do not exist
            throw FORBIDDEN.because("you do not have the right 'delete' here; only administrators and the uploader "
                    + "have it. The uploader signs in, or sends the header Apidrive-Secret. The bytes of a file are "
                    + "deleted with the file");
        }
        return Response.noContent().build();
    }

    /** Returns the object's manifest, in the format that clients of the original API Drive read. */
    @GET
    @Path("{root}.apidrive")
    @Produces(MediaType.WILDCARD)
    public Response manifest(@PathParam("root") String root, @Context HttpServletRequest request) {
        OpenObject object = reader.open(root);
        String name = object.object().label().fileName().orElse(object.object().id().toString());
        URI self = URI.create(base(request));  // comes first, because the client may not reach the other nodes
        StreamingOutput manifest = out -> AbortedResponseFilter.guard(request, "manifest of an object",
                () -> ManifestWriter.write(name, object.leaves(), id -> retrieveUrls(id, self), out));
        boolean isHead = request.getMethod().equals("HEAD");
        if (!isHead) {
            RequestScope.admission(request).beginTransfer();
        }
        return Response.ok(isHead ? null : manifest)
                .header(HttpHeaders.CONTENT_TYPE, Format.JSON_TYPE).header("X-Content-Type-Options", "nosniff")
                .header(HttpHeaders.CONTENT_DISPOSITION, Disposition.of(true, Optional.of(name + ".apidrive")))
                .header(HttpHeaders.CACHE_CONTROL, "no-store").build();
    }

    /** Returns the write concern that a client asks for; null stands for the default. */
    static WriteConcern writeConcern(ReplicatedChunks chunks, String copies, String ack) {
        return chunks.writeConcern(copies == null ? null : DriveRequest.copies(copies),
                ack == null ? null : DriveRequest.ack(ack));
    }

    /** Parses an object's lifetime; empty means that it is kept until a client deletes it. */
    static Optional<Duration> lifetime(String text) {
        return Optional.ofNullable(text).map(Lifetime::parse);
    }

    /** Returns the URL of an object, without scheme and host. */
    static String location(HttpServletRequest request, ChunkId root) {
        return request.getContextPath() + PATH + root;
    }

    private Response store(InputStream body, String name, WriteConcern writeConcern, Optional<Duration> lifetime,
            HttpServletRequest httpRequest) throws IOException {
        UploadRequest request = UploadRequest.of(httpRequest, name);
        writer.requireAllowed(request.length(), request.condition());
        NewUploader client = NewUploader.of(httpRequest, authenticator);
        UploadLimit limit = rateLimit.of(httpRequest, client.owner());
        limit.requireRemaining().accept(ObjectWriter.chunks(Math.max(0, request.length())));
        limits.requireCopies(client.owner(), writeConcern);
        Room room = limits.room(client.owner()).require(request.length());
        UncommittedObject written = writer.write(room.limit(body), request.condition(), request.label(),
                new ChunkTerms(pins.newPin(client.owner()), writeConcern, limit.admit(),
                        Optional.of(client.uploader())));
        ObjectPins.Stored stored = pins.commit(written, lifetime, client.uploader(), limits);
        StoredObject object = stored.object();
        return Response.status(Response.Status.CREATED)
                .entity(ObjectDocument.of(object).with("EndsAt", stored.endsAt().orElse(null)))
                .header(HttpHeaders.ETAG, ObjectResponder.tag(object))
                .header(AuthHeaders.SECRET, client.newSecret())
                .header(HttpHeaders.LOCATION, location(httpRequest, object.id())).build();
    }

    /** Returns the URL at which the client reached this node. */
    private String base(HttpServletRequest request) {
        String url = request.getRequestURL().toString();
        String scheme = ClientAddressResolver.isSecure(addresses, request) ? "https" : request.getScheme();
        return scheme + url.substring(url.indexOf(':'), url.length() - request.getRequestURI().length())
                + request.getContextPath();
    }

    /** Returns where a client can retrieve the chunk, best first. */
    private List<URI> retrieveUrls(ChunkId id, URI self) {
        return Stream.concat(Stream.of(self), chunks.peerUrls(id)).distinct().limit(ManifestWriter.EXPECTED_URLS)
                .map(server -> URI.create(server + "/api/drive/retrieve")).toList();
    }

    private static String base64(String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
