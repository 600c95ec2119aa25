package apidrive.client.chunks;

import java.util.BitSet;
import java.util.List;

import apidrive.client.http.Candidates;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.ChunkId;

/** The servers that a put sends chunks to. Thread-safe. */
public interface Destination {
    /** All servers that may get chunks. Other methods refer to a server by its index in this list. */
    List<ServerUrl> servers();

    /** How many servers must acknowledge a chunk. */
    int acknowledgements();

    /** Returns the servers that may get the chunk, except those whose index is in {@code alreadyStored}. */
    Candidates candidates(ChunkId id, List<Server> states, BitSet alreadyStored);

    /** Returns the servers that have a chunk, after {@code server} stored it and reported replicas. Never empty. */
    List<ServerUrl> replicas(ServerUrl server, List<ServerUrl> reported);

    /** Returns the servers that a manifest names for a chunk, beginning with its {@code confirmed} replicas. */
    default List<ServerUrl> manifestServers(ChunkId id, List<ServerUrl> confirmed) {
        return confirmed;
    }

    /** Whether a chunk may also go to a second server if the first is slow. This is harmless within one network. */
    boolean mayHedge();

    /** Returns a body with room for {@code size} bytes at {@link apidrive.client.http.UploadRequestBody#OFFSET}. */
    byte[] requestBody(int size);
}
