/**
 * Anti-entropy for the member list.
 *
 * <p>{@link MemberExchange} periodically compares the whole list with one peer, using digests to skip equal ranges.
 * This lets a node join, repairs updates that gossip missed, and reunites the halves of a split network. If the peer
 * lists a reachable member as dead, this node probes that member; only a failed probe or gossip marks it dead.
 */
package apidrive.cluster.membership.exchange;
