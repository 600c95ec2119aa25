package apidrive.legacy.original;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.api.chunks.ChunkDocuments;
import apidrive.api.chunks.ClientLeases;
import apidrive.api.chunks.ReplicaHeader;
import apidrive.chunk.StoredChunk;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.owner.Owner;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.Format;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.ContentNegotiation;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestPath;
import apidrive.http.limit.UploadRateLimit;
import apidrive.http.route.Handler;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Stores and returns chunks with the request bodies of the original API Drive. Bodies: {@link apidrive.common.wire}
 * and {@link XmlBody}; examples: {@code docs/reference/original-api-drive.html}.
 */
public final class StoreRetrieveHandler implements Handler {
    private static final String STORE = "/api/drive/store";
    private static final String RETRIEVE = "/api/drive/retrieve";
    /** A full chunk as a JSON array takes four characters for each byte; doubled for whitespace and other members. */
    static final int MAX_BYTES = 512 * 1024;

    private final ReplicatedChunks chunks;
    private final ClientLeases leases;
    private final UploadRateLimit rateLimit;

    public StoreRetrieveHandler(ClientLeases leases, UploadRateLimit rateLimit) {
        this.rateLimit = rateLimit;
        this.chunks = leases.chunks();
        this.leases = leases;
    }

    @Override
    public Map<String, Set<String>> methods() {
        return Map.of(STORE, Set.of("POST"), RETRIEVE, Set.of("POST"));
    }

    /** Also accepts a retrieve request at {@code store}, because the original API Drive served both there. */
    @Override
    public Answer answer(HttpServletRequest request) throws IOException {
        DriveRequest body = read(request);
        if (RequestPath.of(request).equals(RETRIEVE) || body.isRetrieve()) {
            return retrieved(retrieve(body), ContentNegotiation.type(request));
        }
        Chunk chunk = Chunk.of(body.requireData());
        Owner owner = leases.owner(request);
        rateLimit.of(request, owner).admit().run();
        WriteResult stored = leases.store(chunk, chunks.writeConcern(body.copies(), body.ack()), owner);
        return ReplicaHeader.addTo(answer(ChunkDocuments.stored(stored.info()), ContentNegotiation.type(request)),
                chunks, stored);
    }

    private StoredChunk retrieve(DriveRequest body) {
        return chunks.find(body.requireId())
                .or(() -> body.alternateId().flatMap(chunks::find))
                .orElseGet(() -> chunks.retrieve(body.id()));
    }

    private static Answer retrieved(StoredChunk stored, String mediaType) {
        return stored.offHeap().filter(_ -> mediaType.equals(Format.BSON_TYPE))
                .map(direct -> Answer.of(HttpServletResponse.SC_OK).body(mediaType + Answer.CHARSET, direct.bson()))
                .orElseGet(() -> answer(ChunkDocuments.retrieved(stored.chunk().data()), mediaType));
    }

    private static Answer answer(Document document, String mediaType) {
        return ContentNegotiation.isXml(mediaType)
                ? Answer.of(HttpServletResponse.SC_OK).body(mediaType + Answer.CHARSET, XmlBody.write(document))
                : Answer.of(document, mediaType);
    }

    private static DriveRequest read(HttpServletRequest request) throws IOException {
        String type = request.getHeader("Content-Type");
        if (type == null && request.getContentLengthLong() == 0) {
            throw MALFORMED.because("the body is empty");
        }
        int length = Bodies.contentLength(request);
        if (type != null && ContentNegotiation.isXml(type)) {
            return XmlBody.readRequest(Bodies.read(request.getInputStream(), length, XmlBody.MAX_BYTES));
        }
        Format format = Optional.ofNullable(type).flatMap(Format::ofMediaType).orElseThrow(
                () -> ProblemAnswers.wrongType(request));
        return format.readRequest(Bodies.read(request.getInputStream(), length, MAX_BYTES));
    }
}
