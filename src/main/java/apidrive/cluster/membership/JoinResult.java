package apidrive.cluster.membership;

import java.net.URI;
import java.util.Optional;

import apidrive.common.wire.NodeId;

/** The result of joining through a URL: the node that answered, or the reason for the failure. */
public record JoinResult(URI url, Optional<NodeId> id, Optional<String> failure) {
}
