/**
 * How a full node uses the directory, which belongs to no node: it has an id, a key and an epoch of its own.
 *
 * <p>{@link DirectoryCheck} compares the directory with what the node remembers, and commits a heartbeat.
 * {@link DirectoryConnection} runs that check every second, and lends connections only while it passes.
 * {@link JobLock} lets one node at a time run the directory's jobs. {@link DirectoryCopies} says how many servers have
 * each commit, and {@link UnconfirmedReads} keeps answers from resting on a commit that only one of them has.
 * {@link GuardedClock} keeps a wrong clock from deleting anything early.
 *
 * <p>All jobs share one lock. A lock for each would spread nothing, because the node that starts first would take them
 * all. PostgreSQL's advisory locks were rejected: a frozen node keeps its session, and PgBouncer shares sessions.
 */
package apidrive.directory.base.connection;
