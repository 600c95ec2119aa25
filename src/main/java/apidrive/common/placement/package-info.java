/**
 * Chooses the nodes that store a chunk. The choice depends only on the chunk's id and the list of servers, so every
 * node and client computes the same result.
 *
 * <p>The leading bits of an id select its partition, one of 1,024 by default. There are thus few distinct replica
 * sets, and losing a few nodes at once rarely destroys all copies of a chunk. A partition's replicas are chosen with
 * weighted rendezvous hashing (Thaler and Ravishankar 1996): each server draws an exponentially distributed number
 * from its id and the partition, divided by its weight. The lowest draws win, preferring zones that have no replica
 * yet. Adding or removing a server moves its own share, plus a few partitions because the weights are corrected again.
 *
 * <p>A ring of virtual nodes was rejected: it needs thousands of points per server for the same balance, and ignores
 * zones.
 */
package apidrive.common.placement;
