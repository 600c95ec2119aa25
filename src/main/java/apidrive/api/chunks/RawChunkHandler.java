package apidrive.api.chunks;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.ChunkProblems;
import apidrive.chunk.StoredChunk;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.owner.Owner;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.DriveRequest;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.Conditions;
import apidrive.http.ContentNegotiation;
import apidrive.http.KnownParameters;
import apidrive.http.RequestPath;
import apidrive.http.UploadRequest;
import apidrive.http.download.ByteRanges;
import apidrive.http.limit.UploadRateLimit;
import apidrive.http.route.Handler;
import jakarta.servlet.http.HttpServletRequest;

/** Stores and returns chunks as raw bytes for ordinary HTTP tools, with strong ETags, conditions and ranges. */
public final class RawChunkHandler implements Handler {
    private static final String PATH = "/api/drive/chunk";
    private static final String OCTETS = "application/octet-stream";
    /** A chunk never changes, but only reads that reach a node renew its lease, so caches keep it for just a day. */
    private static final String CACHE_CONTROL = "max-age=86400, immutable, no-transform";

    private final ReplicatedChunks chunks;
    private final ClientLeases leases;
    private final UploadRateLimit rateLimit;

    public RawChunkHandler(ClientLeases leases, UploadRateLimit rateLimit) {
        this.rateLimit = rateLimit;
        this.chunks = leases.chunks();
        this.leases = leases;
    }

    @Override
    public Map<String, Set<String>> methods() {
        return Map.of(PATH, Set.of("PUT", "POST"), PATH + "/{id}", Set.of("GET", "HEAD", "PUT"));
    }

    @Override
    public Answer answer(HttpServletRequest request) throws IOException {
        return switch (request.getMethod()) {
            case "GET" -> get(request);
            case "HEAD" -> head(request);
            default -> put(request);
        };
    }

    private Answer get(HttpServletRequest request) {
        StoredChunk stored = chunks.retrieve(id(request));
        Chunk chunk = stored.chunk();
        String tag = tag(chunk.digest().toString());
        if (Conditions.isNotModified(request, tag)) {
            return withHeaders(304, tag);
        }
        String ifRange = request.getHeader("If-Range");
        boolean rangeApplies = ifRange == null || ifRange.strip().equals(tag);
        Optional<ByteRanges.Span> part =
                rangeApplies ? ByteRanges.parseOne(request.getHeader("Range"), chunk.size()) : Optional.empty();
        if (part.isEmpty()) {
            return withHeaders(200, tag).body(OCTETS, stored.bytes());
        }
        return withHeaders(206, tag).with("Content-Range", part.get().of(chunk.size()))
                .body(OCTETS, Arrays.copyOfRange(chunk.data(), (int) part.get().first(), (int) part.get().last() + 1));
    }

    /** Answers like GET, but neither reads the bytes nor renews the lease. {@code here=true} checks only this node. */
    private Answer head(HttpServletRequest request) {
        ChunkId id = id(request);
        boolean isHere = parameter(request, "here").filter("true"::equals).isPresent();
        ChunkInfo info = (isHere ? chunks.localInfo(id) : chunks.info(id))
                .orElseThrow(() -> ChunkProblems.of(CHUNK_NOT_FOUND, id));
        String tag = tag(info.digest().toString());
        Answer answer = Conditions.isNotModified(request, tag) ? withHeaders(304, tag)
                : withHeaders(200, tag).with("Content-Type", OCTETS).with("Content-Length", info.size());
        return info.leasedUntil().map(until -> answer.with("Lease-Expires", until)).orElse(answer);
    }

    /**
     * Stores a chunk. If the path has an id, the bytes must hash to it, and {@code If-None-Match: *} refuses a chunk
     * that already exists.
     */
    private Answer put(HttpServletRequest request) throws IOException {
        KnownParameters.require(request, "copies", "ack");
        UploadRequest.requireUnencoded(request);
        Optional<ChunkId> wanted = RequestPath.of(request).equals(PATH) ? Optional.empty() : Optional.of(id(request));
        boolean mustBeNew = wanted.isPresent() && "*".equals(request.getHeader("If-None-Match"));
        if (mustBeNew && chunks.info(wanted.get()).isPresent()) {
            throw PRECONDITION_FAILED.because("chunk " + wanted.get() + " already exists");
        }
        Chunk chunk = Chunk.of(Bodies.read(request.getInputStream(), Bodies.contentLength(request), Chunk.MAX_BYTES));
        if (wanted.isPresent() && !chunk.id().equals(wanted.get())) {
            throw DIGEST_MISMATCH.because("these bytes have the id " + chunk.id() + ", not " + wanted.get());
        }
        Owner owner = leases.owner(request);
        rateLimit.of(request, owner).admit().run();
        WriteResult stored = leases.store(chunk, writeConcern(request), owner);
        return ReplicaHeader.addTo(Answer.of(ChunkDocuments.stored(stored.info()), ContentNegotiation.type(request)),
                chunks, stored);
    }

    private WriteConcern writeConcern(HttpServletRequest request) {
        return chunks.writeConcern(parameter(request, "copies").map(DriveRequest::copies).orElse(null),
                parameter(request, "ack").map(DriveRequest::ack).orElse(null));
    }

    /**
     * Reads a parameter from the query string only. {@code getParameter} would consume the chunk if the body has the
     * media type of a form, which is curl's default.
     */
    private static Optional<String> parameter(HttpServletRequest request, String name) {
        String query = Optional.ofNullable(request.getQueryString()).orElse("");
        return Arrays.stream(query.split("&")).filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1)).findFirst();
    }

    private static ChunkId id(HttpServletRequest request) {
        String text = RequestPath.of(request).substring(PATH.length() + 1);
        return ChunkId.parse(text).orElseThrow(() -> MALFORMED.because("'" + text + "' is not a GUID"));
    }

    private static String tag(String digest) {
        return '"' + digest + '"';
    }

    private static Answer withHeaders(int status, String tag) {
        return Answer.of(status).with("ETag", tag).with("Accept-Ranges", "bytes").with("Cache-Control", CACHE_CONTROL)
                .with("X-Content-Type-Options", "nosniff");
    }
}
