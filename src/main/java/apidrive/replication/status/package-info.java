/**
 * Counts the copies of chunks, for the admin page, metrics and SQL views.
 * {@link apidrive.replication.status.ReplicationStatusCollector} computes a
 * {@link apidrive.replication.status.ReplicationStatus} from the local chunks, the heal queue and the last sync,
 * without calling other nodes. {@link apidrive.replication.status.ReplicationStatusJob} does this at intervals, and
 * {@link apidrive.replication.status.ReplicationStatusTable} stores the result.
 */
package apidrive.replication.status;
