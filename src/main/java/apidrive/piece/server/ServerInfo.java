package apidrive.piece.server;

import java.net.URI;
import java.util.UUID;

import apidrive.cluster.membership.member.AnnouncedState;

/**
 * A server that can store pieces. It may be unreachable.
 *
 * @param id   the id of the node, which is also the id of its store
 * @param zone its failure domain; may be empty
 */
public record ServerInfo(UUID id, URI url, String zone, AnnouncedState state) {
    /** Whether its pieces must move to other servers: it is draining or has left. */
    public boolean isLeaving() {
        return state == AnnouncedState.DRAINING || state == AnnouncedState.LEFT;
    }
}
