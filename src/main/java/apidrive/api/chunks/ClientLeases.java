package apidrive.api.chunks;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.StoredChunk;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.http.auth.Authenticator;
import apidrive.object.owner.OwnerLimits;
import jakarta.servlet.http.HttpServletRequest;

/** Gives chunks a lease that counts against the client's account or address. Thread-safe. */
public record ClientLeases(ReplicatedChunks chunks, OwnerLimits limits, Authenticator authenticator) {
    /** Stores a chunk like {@link ReplicatedChunks#store}. Also throws QUOTA_EXCEEDED. */
    public WriteResult store(Chunk chunk, WriteConcern writeConcern, Owner owner) {
        Runnable onEnd = limits.admitChunk(owner, chunk.id(), writeConcern);
        try {
            return chunks.store(chunk, writeConcern, owner);
        } finally {
            onEnd.run();
        }
    }

    /** Returns the account or address in whose name a request stores. */
    public Owner owner(HttpServletRequest request) {
        return authenticator.owner(request);
    }

    /** Throws UNAUTHENTICATED if a slow request has outlasted its credential by more than a few seconds. */
    void requireStill(Owner owner, HttpServletRequest request) {
        if (!owner.isStranger() && !owner.equals(owner(request))) {
            throw UNAUTHENTICATED.because("your access has ended since this request began; sign in again");
        }
    }

    /** Stores a chunk without waiting. May throw BUSY or QUOTA_EXCEEDED instead of returning a future. */
    CompletableFuture<WriteResult> submit(Chunk chunk, WriteConcern writeConcern, Owner owner) {
        Runnable onEnd = limits.admitChunk(owner, chunk.id(), writeConcern);
        try {
            return chunks.submit(chunk, writeConcern, owner).whenComplete((stored, failure) -> onEnd.run());
        } catch (RuntimeException e) {
            onEnd.run();
            throw e;
        }
    }

    /**
     * Renews leases, and returns the result for each chunk that exists. An existing lease goes on counting against its
     * owners. A chunk that only a pin keeps is stored again for {@code owner}: otherwise a client could delete a file,
     * and keep its chunks at no cost. For the same reason, a chunk that arrives meanwhile is left out.
     */
    Map<ChunkId, Document> renew(List<ChunkId> ids, Owner owner) {
        Map<ChunkId, Document> results = new HashMap<>();
        Map<ChunkId, Boolean> areLeased = chunks.areLeased(ids);
        for (ChunkId id : areLeased.keySet().stream().filter(id -> !areLeased.get(id)).toList()) {
            try {
                StoredChunk pinned = chunks.retrieve(id);
                store(pinned.chunk(), chunks.writeConcern(null, null).withDefault(pinned.copies()), owner);
            } catch (ProblemException e) {
                results.put(id, ChunkDocuments.failed(id, e));
            }
        }
        chunks.renew(areLeased.keySet().stream().filter(id -> !results.containsKey(id)).toList())
                .forEach((id, until) -> results.put(id, ChunkDocuments.renewed(id, until)));
        return results;
    }
}
