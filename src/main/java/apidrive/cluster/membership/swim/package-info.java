/**
 * Failure detection and gossip: SWIM (Das, Gupta and Motivala 2002) with Lifeguard (Dadgar, Phillips and Currey 2017).
 *
 * <p>{@link Swim} pings one member per period. If there is no answer, it asks other nodes, the helpers, to ping it
 * too. If that fails, the member becomes suspect, and then dead unless it refutes the suspicion with a newer
 * announcement. Changes are piggybacked on these messages ({@link Rumour}), so a change costs each node a limited
 * number of bytes.
 */
package apidrive.cluster.membership.swim;
