/**
 * Implements the interfaces of {@link apidrive.chunk} with PostgreSQL. {@link PostgresChunkStore} writes with a
 * {@link PutTransaction} and reads with a {@link ReadTransaction}.
 *
 * <p>Space is freed in two ways. When leases end, {@link PartitionSweeper} drops their expiry partition. When a pin is
 * released, {@link PostgresReleases} deletes the rows of the chunks that nothing else needs, and
 * {@link DeferredDeleteJob} deletes their bytes later.
 */
package apidrive.chunk.postgres;
