package apidrive.postgres.admin;

import java.util.List;
import java.util.Optional;

import apidrive.common.wire.NodeId;

/**
 * Where the directory is.
 *
 * @param server the node whose machine has it; empty for a DBA's database, and if this node does not know
 * @param hosts  the address of that node, or of each server of the DBA's database, as host and port
 * @param isInNodeDatabase whether it shares that node's external database, which the nodes do not replicate
 */
public record DirectoryPlace(Optional<NodeId> server, List<String> hosts, boolean isInNodeDatabase) {
}
