package apidrive.api.chunks;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.INTERNAL;
import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

import apidrive.chunk.ChunkProblems;
import apidrive.chunk.ChunkStore;
import apidrive.chunk.GetResult;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.job.Futures;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.BsonSequence;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.Format;
import apidrive.http.FailureLog;
import apidrive.http.limit.UploadRateLimit;
import com.google.common.collect.Lists;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.StreamingOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores, retrieves or renews many chunks in one request. The body is a sequence of BSON items; the answer has one
 * result for each, in the same order, and each succeeds or fails on its own. If the framing is broken, the whole
 * request fails; earlier chunks stay stored, and storing them again is harmless.
 *
 * <p>The whole request is read before the answer begins, so a client that sends everything before it reads cannot
 * deadlock with the server. This is why the number of items is limited.
 */
@Path("/api/drive/batch")
@Consumes(Format.BSON_TYPE)
@Produces(Format.BSON_TYPE)
public final class BatchResource {
    /** Items in one request: 256 MiB of full chunks. */
    static final int MAX_ITEMS = 4_096;
    private static final Logger LOG = LoggerFactory.getLogger(BatchResource.class);
    private static final int MAX_STORE_BYTES = 256 << 10;  // a slightly oversized chunk does not fail the batch
    private static final int MAX_ID_BYTES = 1_024;
    private static final int MAX_IN_FLIGHT = 128;  // chunks of one request that wait to be stored: 8 MiB
    private static final int RENEW_BATCH = 1_000;

    private final ReplicatedChunks chunks;
    private final ClientLeases leases;
    private final UploadRateLimit rateLimit;

    public BatchResource(ClientLeases leases, UploadRateLimit rateLimit) {
        this.chunks = leases.chunks();
        this.leases = leases;
        this.rateLimit = rateLimit;
    }

    @POST
    @Path("store")
    public StreamingOutput store(InputStream body, @Context HttpServletRequest httpRequest) {
        Owner owner = leases.owner(httpRequest);
        BsonSequence items = new BsonSequence(body, MAX_STORE_BYTES);
        List<byte[]> results = new ArrayList<>();  // encoded, which takes a quarter of the memory
        Deque<CompletableFuture<Document>> inFlight = new ArrayDeque<>();
        try {
            for (Optional<byte[]> next = items.next(); next.isPresent(); next = items.next()) {
                requireBelowLimit(results.size() + inFlight.size());
                leases.requireStill(owner, httpRequest);
                while (inFlight.size() == MAX_IN_FLIGHT || !inFlight.isEmpty() && chunks.hasBacklog()) {
                    results.add(Format.BSON.write(inFlight.remove().join()));
                }
                inFlight.add(submit(next.get(), owner, httpRequest, inFlight, results));
            }
        } finally {
            inFlight.forEach(result -> results.add(Format.BSON.write(result.join())));
        }
        return out -> {
            for (byte[] result : results) {
                out.write(result);
            }
        };
    }

    @POST
    @Path("retrieve")
    public StreamingOutput retrieve(InputStream body, @Context HttpServletRequest request) {
        return answerIds(body, request, ChunkStore.MAX_GET, (ids, owner) -> chunks.retrieve(ids),
                BatchResource::retrieved);
    }

    @POST
    @Path("renew")
    public StreamingOutput renew(InputStream body, @Context HttpServletRequest request) {
        return answerIds(body, request, RENEW_BATCH, leases::renew, BatchResource::renewed);
    }

    /** Reads the ids in the body, and answers them with one {@code call} for each {@code batchSize} of them. */
    private <T> StreamingOutput answerIds(InputStream body, HttpServletRequest request, int batchSize,
            BiFunction<List<ChunkId>, Owner, Map<ChunkId, T>> call, BiFunction<ChunkId, T, Document> reply) {
        Owner owner = leases.owner(request);
        List<Object> wanted = ids(body);
        leases.requireStill(owner, request);
        return out -> {
            for (List<Object> batch : Lists.partition(wanted, batchSize)) {
                answerEach(batch, ids -> {
                    leases.requireStill(owner, request);
                    return call.apply(ids, owner);
                }, reply, out);
            }
        };
    }

    /** Starts one store; the future never fails. At a limit, it first waits for the request's earlier chunks. */
    private CompletableFuture<Document> submit(byte[] item, Owner owner, HttpServletRequest httpRequest,
            Deque<CompletableFuture<Document>> inFlight, List<byte[]> results) {
        try {
            DriveRequest request = Format.BSON.readRequest(item);
            Chunk chunk = Chunk.of(request.requireData());
            rateLimit.of(httpRequest, owner).admit().run();
            while (true) {
                try {
                    return leases.submit(chunk, chunks.writeConcern(request.copies(), request.ack()), owner)
                            .handle((stored, thrown) -> result(chunk.id(), stored, thrown));
                } catch (ProblemException failure) {
                    boolean mayPassLater = failure.problem() == BUSY || failure.problem() == QUOTA_EXCEEDED;
                    if (!mayPassLater || inFlight.isEmpty()) {
                        return CompletableFuture.completedFuture(ChunkDocuments.failed(chunk.id(), failure));
                    }
                    results.add(Format.BSON.write(inFlight.remove().join()));
                }
            }
        } catch (ProblemException failure) {
            return CompletableFuture.completedFuture(ChunkDocuments.failed(null, failure));
        }
    }

    private Document result(ChunkId id, WriteResult stored, Throwable thrown) {
        return thrown == null ? ChunkDocuments.stored(stored.info())
                .with("Replicas", ReplicaHeader.urls(chunks, stored)) : failed(id, thrown);
    }

    private static Document failed(ChunkId id, Throwable thrown) {
        Throwable cause = Futures.unwrap(thrown);
        if (cause instanceof ProblemException failure) {
            return ChunkDocuments.failed(id, failure);
        }
        if (SqlFailure.findIn(cause).filter(SqlFailure::isOutage).isPresent()) {
            return ChunkDocuments.failed(id, NOT_READY.because("the database cannot be used now"));
        }
        FailureLog.error(LOG, "A chunk of a batch failed.", cause);
        return ChunkDocuments.failed(id, INTERNAL.because("An error has occurred."));
    }

    private static Document retrieved(ChunkId id, GetResult result) {
        return result.failure(id).map(failure -> ChunkDocuments.failed(id, failure))
                .orElseGet(() -> ChunkDocuments.retrieved(id, result.stored().chunk().data()));
    }

    private static Document renewed(ChunkId id, Document result) {
        return result == null ? ChunkDocuments.failed(id, ChunkProblems.of(CHUNK_NOT_FOUND, id)) : result;
    }

    /** Makes one call for all valid ids, and writes one document for each of {@code wanted}. */
    private <T> void answerEach(List<Object> wanted, Function<List<ChunkId>, Map<ChunkId, T>> call,
            BiFunction<ChunkId, T, Document> reply, OutputStream out) throws IOException {
        Function<ChunkId, Document> answer;
        try {
            Map<ChunkId, T> results = call.apply(validIds(wanted));
            answer = id -> reply.apply(id, results.get(id));
        } catch (RuntimeException failure) {
            answer = id -> failed(id, failure);
        }
        for (Object one : wanted) {
            if (one instanceof ChunkId id) {
                Format.BSON.write(answer.apply(id), out);
            } else {
                out.write((byte[]) one);
            }
        }
    }

    /** Returns the ids of all items in order, with an encoded error in place of each malformed item. */
    private static List<Object> ids(InputStream body) {
        BsonSequence items = new BsonSequence(body, MAX_ID_BYTES);
        List<Object> ids = new ArrayList<>();
        for (Optional<byte[]> next = items.next(); next.isPresent(); next = items.next()) {
            requireBelowLimit(ids.size());
            ids.add(id(next.get()));
        }
        return ids;
    }

    private static Object id(byte[] item) {
        try {
            DriveRequest request = Format.BSON.readRequest(item);
            return request.requireId();
        } catch (ProblemException failure) {
            return Format.BSON.write(ChunkDocuments.failed(null, failure));
        }
    }

    private static List<ChunkId> validIds(List<Object> wanted) {
        return wanted.stream().filter(ChunkId.class::isInstance).map(ChunkId.class::cast).toList();
    }

    private static void requireBelowLimit(int count) {
        if (count == MAX_ITEMS) {
            throw TOO_LARGE.because("a batch has at most " + MAX_ITEMS + " items");
        }
    }
}
