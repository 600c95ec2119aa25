package apidrive.cluster.membership.swim;

import java.util.Optional;

import apidrive.common.wire.NodeId;

/**
 * A ping that this node sends to {@code target} on behalf of {@code requester}.
 *
 * @param call the ping; empty if the target is unknown or has left, in which case {@link Swim#finishRelay} can answer
 *             at once
 */
public record Relay(NodeId requester, NodeId target, Optional<Call> call) {
}
