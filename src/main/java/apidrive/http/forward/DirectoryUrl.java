package apidrive.http.forward;

import java.net.URI;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;

/**
 * The URL of the node that has the directory. That node's id is saved, so it can still be found after it has been
 * restored at a different URL. Thread-safe.
 */
public final class DirectoryUrl implements Supplier<URI> {
    private static final String SAVED = "SELECT directory FROM apidrive.node";
    private static final String SAVE = "UPDATE apidrive.node SET directory = ?";

    private final URI configured;
    private final ClusterView network;
    private final Database database;
    private volatile Optional<NodeId> node = Optional.empty();

    /** {@code configured} has no slash at its end. */
    public DirectoryUrl(URI configured, ClusterView network, Database database) {
        this.configured = configured;
        this.network = network;
        this.database = database;
    }

    @Override
    public URI get() {
        if (node.isEmpty()) {
            node = find();
        }
        return node.flatMap(network::url).orElse(configured);
    }

    /** Returns the node with the configured URL. If there is none any more, returns the node that had it last. */
    private Optional<NodeId> find() {
        Optional<NodeId> found = Stream.concat(network.reachable().stream(), network.unreachable().stream())
                .filter(one -> network.url(one).filter(configured::equals).isPresent()).findFirst();
        if (found.isPresent()) {
            database.update(SAVE, found.get().uuid());
            return found;
        }
        return database.first(SAVED, row -> Optional.ofNullable(row.getObject(1, UUID.class)))
                .orElseThrow().map(NodeId::new);
    }
}
