/**
 * API Drive, a distributed drive. This package wires a node together; start reading here.
 *
 * <p>A file is a name for an object, and an object is a tree of chunks of up to 64 KiB. Each chunk has copies on
 * several nodes, and each node stores its copies in its own PostgreSQL database. A chunk stays as long as it has a pin
 * (from a file or object) or a lease (which each use extends).
 *
 * <p>The container calls {@link NodeListener}, which starts a {@link Node}. The node creates one module per layer,
 * like {@link ChunkModule}, with plain constructor calls. Every request enters through {@link NodeFilter}.
 *
 * <h2>Packages</h2>
 * A package in this list imports only packages below it.
 * <ul>
 * <li>{@link apidrive.admin}: the admin API
 * <li>{@code apidrive.api}: HTTP, with one package per protocol
 * <li>{@link apidrive.drive}: file operations, which combine names and bytes
 * <li>{@link apidrive.directory}: accounts, folders, versions, rights and quotas
 * <li>{@link apidrive.store}: places for bytes besides chunks, such as desktop members and clouds
 * <li>{@link apidrive.object}: splits streams into trees of chunks, and reads them back
 * <li>{@link apidrive.replication}: quorum writes, reads from peers, and repair
 * <li>{@link apidrive.peer}: membership, failure detection, and calls between nodes
 * <li>{@link apidrive.placement}: assigns chunks to nodes
 * <li>{@link apidrive.chunk}: the chunks, leases, pins and slots of this node
 * <li>{@link apidrive.access}: client addresses, rate limits and secrets
 * </ul>
 * {@link apidrive.launch} has the main class, and {@link apidrive.client} the command line client. The remaining
 * packages are small libraries for all layers.
 *
 * <h2>Where to look</h2>
 * <ul>
 * <li>Storing a chunk: {@link apidrive.replication.ReplicatedChunks} sends it to its replicas, and
 *     {@link apidrive.chunk.ChunkService} writes it on each.
 * <li>Choosing a chunk's nodes: {@link apidrive.placement.Placement}.
 * <li>A node returns after downtime: it rejoins through {@link apidrive.peer.Membership}.
 *     {@link apidrive.replication.repair.SyncJob} finds the chunks that it missed,
 *     {@link apidrive.replication.repair.HealJob} copies them,
 *     {@link apidrive.replication.repair.HandoffJob} removes the surplus copies on other nodes, and
 *     {@link apidrive.replication.release.PinCollectorJob} catches up on deletions.
 * <li>Freeing the space of a deleted file: {@link apidrive.directory.TrashCleanupJob} empties the trash. After the
 *     restore window, {@link apidrive.replication.release.PinReleaseJob} releases the file's pins on all nodes, which
 *     frees the slots. {@link apidrive.chunk.postgres.DeferredDeleteJob} then deletes the bytes.
 * <li>Files on desktop members, in clouds, or erasure-coded: {@link apidrive.drive.piece}.
 * <li>Expiry of leases: {@link apidrive.chunk.postgres.PartitionSweepJob}.
 * <li>Adding a metric: {@link NodeMetrics}.
 * <li>Adding a setting: {@link apidrive.config.Setting}.
 * <li>Adding an error: {@link apidrive.problem.Problem}.
 * <li>Adding a background job: implement {@link apidrive.job.Job}, and start it in its module.
 * </ul>
 */
package apidrive;
