/**
 * Stores chunks in PostgreSQL, and decides how long they are kept.
 *
 * <p>A chunk is kept while it has a lease or a pin. A {@link Lease} is for chunks that clients store
 * one by one: it ends 30 days after the last retrieval, measured with the {@link LeaseClock}. A pin is
 * for chunks of objects.
 *
 * <p><b>Why a stored object cannot vanish.</b>
 * <ol>
 * <li>Each object that is stored gets a pin: a new id, which only its owner, a directory, may release.
 * <li>Every copy of each of its chunks has a (pin, chunk) row, written in the transaction that stores the chunk.
 * <li>These rows never expire, so nothing has to renew them.
 * <li>A foreign key makes PostgreSQL refuse to delete a chunk that has such a row.
 * <li>A row is deleted only when its pin is released, or along with its copy (rule 8). A pin is released when the
 * object is deleted, when its upload fails, or when its owner has had no record of it for 30 days.
 * <li>A release is final, and the same bytes stored again get a new pin, so a release that arrives late or twice
 * deletes nothing newer.
 * <li>A copy is complete only if it has all of the chunk's pins, except those that its node knows to be released.
 * <li>A node deletes a copy, or reports that it is drained, only after every replica has confirmed a complete copy.
 * <li>Every ten minutes nodes compare chunks and pins and copy missing ones; every three weeks they verify all bytes.
 * <li>No pin expires: a node may be off for years, or have its clock set to any date, without losing its objects. The
 * one exception is an open network, which releases the pins of another drive after 60 days without an answer.
 * </ol>
 *
 * <p>{@link ChunkService} is the entry point. Concurrent stores share a transaction
 * ({@link apidrive.common.batch.GroupCommit}), and each is answered after the commit was flushed. Retrievals are
 * answered from a {@link ChunkCache}, or share statements ({@link SharedReads}).
 * {@link LeaseRenewals} collects the leases that retrievals extend and writes them together.
 * {@link Inventory} lists chunks for peers and jobs.
 *
 * <p>The bytes are kept apart from the metadata, in a table partitioned by the day on which leases end
 * ({@link apidrive.chunk.postgres.ExpiryPartitions}). Dropping a partition deletes a day's chunks with almost no WAL;
 * deleting them one by one would write as much WAL as the data itself.
 * {@link apidrive.chunk.postgres.PartitionSweepJob} moves the chunks that are still kept out of an expired partition
 * first. Bytes of pinned chunks are in partitions of their own, which are never dropped
 * ({@link apidrive.chunk.postgres.TableParts}).
 *
 * <p>Chunks that are deleted before they expire free their slots at once. A job deletes their bytes later
 * ({@link apidrive.chunk.postgres.DeferredDeletes}), because doing both in one transaction took 5 s for 1 GiB.
 * {@link apidrive.chunk.postgres.SlotCounter} counts slots in the transaction that allocates them. The count is split
 * over several rows, because a single row would serialize all commits.
 *
 * <p>A chunk takes a whole slot while its bytes are in an expiry partition, and counts by its size in a partition
 * for pinned chunks ({@link Slots}). Bytes never leave that partition, so the room of a stored chunk never grows. If
 * the lease decided, a full node would have to refuse renewals, the leases that peers report, and releases of pins.
 *
 * <p>{@link BlockList} lists the chunks that an administrator blocked. Each
 * {@link apidrive.common.fsck.Check} compares tables that must agree, page by page, and repairs each
 * {@link apidrive.common.fsck.Finding} in its own transaction after checking it again.
 */
package apidrive.chunk;
