/**
 * The jobs that restore missing and damaged copies. {@link SyncJob} finds missing copies and {@link ScrubJob} damaged
 * ones; both add hints to the heal queue, and {@link HealJob} makes the copies. {@link HandoffJob} moves copies that
 * belong on other nodes.
 *
 * <p>When a node returns after an outage, its peers send the chunks for which they still have hints, and its own sync
 * finds the rest. Hints for a node are dropped once it is out of the placement, so after a long outage sync finds the
 * missing chunks. The nodes that replaced it meanwhile then delete their extra copies.
 */
package apidrive.cluster.repair;
