package apidrive.client.chunks;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.UploadRequestBody;
import apidrive.common.wire.ChunkId;

/** Servers that do not form a network. The client sends each copy to a different one. */
public final class NamedServers implements Destination {
    private final List<ServerUrl> servers;
    private final int copies;

    /** Each chunk goes to {@code copies} of the servers, or to all if there are fewer. */
    public NamedServers(List<ServerUrl> servers, int copies) {
        this.servers = servers;
        this.copies = Math.min(copies, servers.size());
    }

    @Override
    public List<ServerUrl> servers() {
        return servers;
    }

    @Override
    public int acknowledgements() {
        return copies;
    }

    @Override
    public Candidates candidates(ChunkId id, List<Server> states, BitSet alreadyStored) {
        List<Candidate> all = new ArrayList<>();
        for (int server = alreadyStored.nextClearBit(0); server < servers.size();
                server = alreadyStored.nextClearBit(server + 1)) {
            all.add(new Candidate(states.get(server), server, servers.get(server).store()));
        }
        return new Candidates(all, candidate -> candidate.server().requestCount());
    }

    @Override
    public List<ServerUrl> replicas(ServerUrl server, List<ServerUrl> reported) {
        return List.of(server);
    }

    @Override
    public boolean mayHedge() {
        return false;
    }

    @Override
    public byte[] requestBody(int size) {
        return UploadRequestBody.of(size, null, null);
    }
}
