/**
 * Counts the copies of chunks, for the admin page, metrics and SQL views. {@link ReplicationStatusCollector} computes
 * a {@link ReplicationStatus} from the local chunks, the heal queue and the last sync, without calling other nodes.
 * {@link ReplicationStatusJob} does this at intervals, and {@link ReplicationStatusTable} stores the result.
 */
package apidrive.cluster.status;
