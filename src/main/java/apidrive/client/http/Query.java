package apidrive.client.http;

import java.util.concurrent.CompletableFuture;

import apidrive.client.http.Candidates.Candidate;

/** Something that may be asked of any of several servers, and the understanding of an answer to it. */
public interface Query<T> {
    /** Begins the exchange; the future may be cancelled. */
    CompletableFuture<ServerResponse> ask(Candidate candidate);

    QueryResult<T> read(ServerResponse answer);

    /** What is asked for, in words. */
    String words();
}
