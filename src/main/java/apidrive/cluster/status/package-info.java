/**
 * Counts the copies of chunks, for the admin page, metrics and SQL views.
 * {@link apidrive.cluster.status.ReplicationStatusCollector} computes a
 * {@link apidrive.cluster.status.ReplicationStatus} from the local chunks, the heal queue and the last sync,
 * without calling other nodes. {@link apidrive.cluster.status.ReplicationStatusJob} does this at intervals, and
 * {@link apidrive.cluster.status.ReplicationStatusTable} stores the result.
 */
package apidrive.cluster.status;
