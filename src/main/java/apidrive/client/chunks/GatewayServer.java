package apidrive.client.chunks;

import java.util.BitSet;
import java.util.List;

import apidrive.client.http.Candidates;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.ChunkId;

/** A server that receives all chunks and forwards them, because the rest of its network would refuse the client. */
public record GatewayServer(ServerUrl gateway, Destination network) implements Destination {
    @Override
    public List<ServerUrl> servers() {
        return network.servers();
    }

    @Override
    public int acknowledgements() {
        return network.acknowledgements();
    }

    @Override
    public Candidates candidates(ChunkId id, List<Server> states, BitSet alreadyStored) {
        int number = servers().indexOf(gateway);
        return Candidates.leastBusyOf(List.of(new Candidates.Candidate(states.get(number), number, gateway.store())));
    }

    @Override
    public List<ServerUrl> replicas(ServerUrl server, List<ServerUrl> reported) {
        return network.replicas(server, reported);
    }

    @Override
    public List<ServerUrl> manifestServers(ChunkId id, List<ServerUrl> confirmed) {
        return network.manifestServers(id, confirmed);
    }

    @Override
    public boolean mayHedge() {
        return false;
    }

    @Override
    public byte[] requestBody(int size) {
        return network.requestBody(size);
    }
}
