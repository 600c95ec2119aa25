package apidrive.client.http;

import java.util.concurrent.CompletableFuture;

import apidrive.client.http.Candidates.Candidate;

/** A request that any of several servers can answer, and the parser of its answer. */
public interface Query<T> {
    /** Sends the request; the future may be cancelled. */
    CompletableFuture<ServerResponse> send(Candidate candidate);

    QueryResult<T> read(ServerResponse answer);

    /** Describes the request for error messages. */
    String describe();
}
