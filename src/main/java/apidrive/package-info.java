/**
 * API Drive, a distributed drive. Start reading here.
 *
 * <p>A file is a name for an object, and an object is a tree of chunks of up to 64 KiB. Each chunk has copies on
 * several nodes, and each node stores its copies in its own PostgreSQL database. A chunk stays as long as it has a pin
 * (from a file or object) or a lease (which each use extends).
 * <h2>Packages</h2>
 * A package in this list imports only packages below it.
 * <ul>
 * <li>{@link apidrive.app}: starts a node, and connects its parts
 * <li>{@link apidrive.backup}: backups, restores and exports; the key files
 * <li>{@link apidrive.postgres}: finds the databases; the embedded PostgreSQL, its standbys and failover
 * <li>{@link apidrive.client}: the command line; it imports only {@code common}
 * <li>{@link apidrive.legacy}: the protocols of five older systems
 * <li>{@link apidrive.api}: the native API, the admin API, the pages, S3 and WebDAV
 * <li>{@link apidrive.http}: what all protocols share: connections, routes, sign-in, forms, downloads, rate limits
 * <li>{@link apidrive.drive}: all that a caller can do with files
 * <li>{@link apidrive.piece}: erasure coding and its stores: servers, desktops, clouds
 * <li>{@link apidrive.directory}: the rows of files, folders, versions, rights and accounts, in six layers
 * <li>{@link apidrive.object}: streams as trees of chunks
 * <li>{@link apidrive.cluster}: membership, calls between nodes, replication, repair
 * <li>{@link apidrive.chunk}: this node's chunks in PostgreSQL
 * <li>{@link apidrive.parser}: child processes that read untrusted files
 * <li>{@link apidrive.common}: ids, formats, errors, SQL, jobs, settings
 * </ul>
 * <h2>Where to look</h2>
 * <ul>
 * <li>Storing a chunk: {@link apidrive.cluster.replication.ReplicatedChunks} sends it to its replicas, and
 *     {@link apidrive.chunk.ChunkService} writes it on each.
 * <li>Choosing a chunk's nodes: {@link apidrive.common.placement.Placement}.
 * <li>A node returns after downtime: it rejoins through {@link apidrive.cluster.membership.Membership}.
 *     {@link apidrive.cluster.repair.SyncJob} finds the chunks that it missed, {@link apidrive.cluster.repair.HealJob}
 *     copies them, {@link apidrive.cluster.repair.HandoffJob} removes the surplus copies on other nodes, and
 *     {@link apidrive.cluster.release.PinCollectorJob} catches up on deletions.
 * <li>Freeing the space of a deleted file: {@link apidrive.directory.files.trash.TrashCleanupJob} empties the trash.
 *     After the restore window, {@link apidrive.cluster.release.PinReleaseJob} releases the file's pins on all nodes,
 *     which frees the slots. {@link apidrive.chunk.postgres.DeferredDeleteJob} then deletes the bytes.
 * <li>Files on desktop members, in clouds, or erasure-coded: {@link apidrive.piece}.
 * <li>Expiry of leases: {@link apidrive.chunk.postgres.PartitionSweepJob}.
 * <li>Adding a metric: {@link apidrive.app.NodeMetrics}.
 * <li>Adding a setting: {@link apidrive.common.config.Setting}.
 * <li>Adding an error: {@link apidrive.common.problem.Problem}.
 * <li>Adding a background job: implement {@link apidrive.common.job.Job}, and start it in its module.
 * </ul>
 */
package apidrive;
