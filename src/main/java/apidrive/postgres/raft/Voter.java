package apidrive.postgres.raft;

import java.net.URI;
import java.util.UUID;

import apidrive.common.wire.NodeId;

/**
 * A member of a Raft group.
 *
 * @param id   its identity in Raft. It is random, and is created and lost together with the Raft state, so a node that
 *             has forgotten its votes is another voter
 * @param node the node that runs it
 * @param url  that node's base URL when the voter was added
 */
public record Voter(UUID id, NodeId node, URI url) {
}
