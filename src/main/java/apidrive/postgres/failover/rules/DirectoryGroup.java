package apidrive.postgres.failover.rules;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The servers of an embedded directory, as one full node knows them. Thread-safe. */
public interface DirectoryGroup {
    /**
     * The latest state that the node has read.
     *
     * @param voters      the ids of the servers that vote in Raft; a new one does so once it has caught up
     * @param hasMajority false if the roster may be out of date, and no failover can happen
     * @param unreachable the standbys at work whose port this node cannot connect to, as it must after a failover
     */
    record View(Roster roster, Set<UUID> voters, boolean hasMajority, Set<UUID> unreachable) {
    }

    /** Never waits. Empty if the directory is not embedded, has had only one full node, or is yet to be read. */
    Optional<View> view();

    /** Replaces the roster if it is still {@code expected}. Returns false if not, or if the outcome is unknown. */
    boolean compareAndSet(Roster expected, Roster next);
}
