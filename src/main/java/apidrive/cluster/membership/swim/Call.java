package apidrive.cluster.membership.swim;

import java.net.URI;
import java.time.Duration;

import apidrive.common.wire.NodeId;

/**
 * A request to send for {@link Swim}. Pass its outcome once to {@link Swim#onReply} or {@link Swim#onFailure}.
 *
 * @param kind which route it goes to
 * @param to the intended receiver; the answer names the node that really answered
 * @param url that node's URL, as announced
 * @param body at most {@link Message#MAX_BYTES}
 * @param timeout how long to wait before the call counts as failed
 * @param number unique among the calls of one Swim
 */
public record Call(Kind kind, NodeId to, URI url, byte[] body, Duration timeout, long number) {
    /** The routes of membership. */
    public enum Kind {
        /** Answered by {@link Swim#answer}. */
        PING,
        /** Answered by {@link Swim#startRelay} and {@link Swim#finishRelay}. */
        PING_REQUEST
    }
}
