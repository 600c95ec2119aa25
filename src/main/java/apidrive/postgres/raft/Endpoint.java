package apidrive.postgres.raft;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import apidrive.common.wire.NodeId;
import io.microraft.RaftEndpoint;

/** A voter as MicroRaft sees it: two endpoints with the same id are equal, whatever their URLs are. */
record Endpoint(Voter voter) implements RaftEndpoint {
    /** The only voter of a node that has no snapshot yet: MicroRaft needs one. It is never called. */
    static final Endpoint PLACEHOLDER = new Endpoint(new Voter(new UUID(0, 0), NodeId.LOWEST, URI.create("")));

    static Voter voterOf(RaftEndpoint endpoint) {
        return ((Endpoint) endpoint).voter();
    }

    static List<Voter> votersOf(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().filter(endpoint -> !endpoint.equals(PLACEHOLDER)).map(Endpoint::voterOf).toList();
    }

    @Override
    public UUID getId() {
        return voter.id();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Endpoint endpoint && getId().equals(endpoint.getId());
    }

    @Override
    public int hashCode() {
        return getId().hashCode();
    }
}
