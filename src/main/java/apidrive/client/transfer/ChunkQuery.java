package apidrive.client.transfer;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Query;
import apidrive.client.http.QueryResult;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.manifest.Manifest;
import apidrive.problem.ProblemException;
import apidrive.wire.Document;
import apidrive.wire.Format;

/** Asks for a chunk's bytes by the original's contract, and checks them. */
final class ChunkQuery implements Query<byte[]> {
    private final RequestBatchers bundles;
    private final Manifest manifest;
    private final int order;
    private final byte[] contract;

    ChunkQuery(RequestBatchers bundles, Manifest manifest, int order) {
        this.bundles = bundles;
        this.manifest = manifest;
        this.order = order;
        this.contract = Format.BSON.write(new Document().with("Id", manifest.id(order)));
    }

    @Override
    public CompletableFuture<ServerResponse> ask(Candidate candidate) {
        return bundles.retrieve(candidate.url(), contract);
    }

    @Override
    public QueryResult<byte[]> read(ServerResponse answer) {
        if (!answer.isSuccess()) {
            return QueryResult.none(RequestFailure.of(answer));
        }
        try {
            Optional<byte[]> data = answer.document().bytes("Data");
            if (data.isEmpty()) {
                return QueryResult.none(RequestFailure.wrong("its answer holds no data"));
            }
            return manifest.accepts(order, data.get()) ? QueryResult.of(data.get())
                    : QueryResult.none(RequestFailure.wrong("it answered other bytes than those of chunk " + manifest.id(order)));
        } catch (ProblemException e) {
            return QueryResult.none(RequestFailure.wrong("its answer cannot be read: " + e.detail()));
        }
    }

    @Override
    public String words() {
        return "chunk " + order + " (" + manifest.id(order) + ")";
    }
}
