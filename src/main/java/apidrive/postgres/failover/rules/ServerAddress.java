package apidrive.postgres.failover.rules;

import java.net.URI;

import apidrive.common.wire.NodeId;

/**
 * Where a voter is.
 *
 * @param url         of its node
 * @param zone        its failure domain; may be empty
 * @param host        of its PostgreSQL, as other nodes reach it
 * @param certificate the only one that its PostgreSQL may present, in PEM (RFC 7468)
 */
public record ServerAddress(NodeId node, URI url, String zone, String host, int port, String certificate) {
    /** Whether both are of one node, or of a node and its successor at the same URL. */
    boolean isSameMachine(ServerAddress other) {
        return node.equals(other.node) || url.equals(other.url);
    }
}
