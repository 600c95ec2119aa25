package apidrive.client.chunks;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.NetworkView;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.UploadRequestBody;
import apidrive.common.manifest.ManifestWriter;
import apidrive.common.wire.ChunkId;

/**
 * The servers of a network. The client sends a chunk once, to its first replica, which makes the other copies. If that
 * replica does not answer, the client tries the next ones, and finally the servers that the user gave.
 */
public final class NetworkServers implements Destination {
    private final NetworkView network;
    private final Integer copies;
    private final Integer ack;
    private final List<ServerUrl> servers;
    private final Map<ServerUrl, Integer> numbers = new HashMap<>();
    private final int listed;

    /** {@code copies} and {@code ack} are the write concern; null means the default of the network. */
    public NetworkServers(NetworkView network, List<ServerUrl> named, Integer copies, Integer ack) {
        this.network = network;
        this.copies = copies;
        this.ack = ack;
        Set<ServerUrl> all = new LinkedHashSet<>(network.servers());
        this.listed = all.size();
        all.addAll(named);  // the network may list them under addresses that the client cannot reach
        this.servers = List.copyOf(all);
        servers.forEach(server -> numbers.put(server, numbers.size()));
    }

    @Override
    public List<ServerUrl> servers() {
        return servers;
    }

    @Override
    public int acknowledgements() {
        return 1;
    }

    @Override
    public Candidates candidates(ChunkId id, List<Server> states, BitSet alreadyStored) {
        List<Candidate> all = new ArrayList<>();
        network.ranking(id).forEach(server -> add(all, numbers.get(server), states, alreadyStored));
        for (int server = listed; server < servers.size(); server++) {
            add(all, server, states, alreadyStored);
        }
        return new Candidates(all, all::indexOf);
    }

    /**
     * Returns the reported replicas, or {@code server} if there are none. Also adds {@code server} if the network does
     * not list its address: it may not have the chunk, but the user reaches the network through it.
     */
    @Override
    public List<ServerUrl> replicas(ServerUrl server, List<ServerUrl> reported) {
        Set<ServerUrl> replicas = new LinkedHashSet<>(reported);
        if (reported.isEmpty() || numbers.getOrDefault(server, listed) >= listed) {
            replicas.add(server);
        }
        return List.copyOf(replicas);
    }

    /**
     * Adds the next servers of the ranking, because a write is confirmed before its last copy exists. A server without
     * a copy fetches the chunk from its peers.
     */
    @Override
    public List<ServerUrl> manifestServers(ChunkId id, List<ServerUrl> confirmed) {
        return Stream.concat(confirmed.stream(), network.ranking(id).stream()).distinct()
                .limit(Math.max(confirmed.size(), ManifestWriter.EXPECTED_URLS)).toList();
    }

    @Override
    public boolean mayHedge() {
        return true;
    }

    @Override
    public byte[] requestBody(int size) {
        return UploadRequestBody.of(size, copies, ack);
    }

    private void add(List<Candidate> all, int server, List<Server> states, BitSet alreadyStored) {
        if (!alreadyStored.get(server)) {
            all.add(new Candidate(states.get(server), server, servers.get(server).store()));
        }
    }
}
