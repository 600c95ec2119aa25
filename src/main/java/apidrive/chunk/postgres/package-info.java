/**
 * Implements the interfaces of {@link apidrive.chunk} with PostgreSQL.
 * {@link apidrive.chunk.postgres.PostgresChunkStore} writes with a {@link apidrive.chunk.postgres.PutTransaction} and
 * reads with a {@link apidrive.chunk.postgres.ReadTransaction}.
 *
 * <p>Space is freed in two ways. When leases end, {@link apidrive.chunk.postgres.PartitionSweeper} drops their expiry
 * partition. When a pin is released, {@link apidrive.chunk.postgres.PostgresReleases} deletes the rows of the chunks
 * that nothing else needs, and {@link apidrive.chunk.postgres.DeferredDeleteJob} deletes their bytes later.
 */
package apidrive.chunk.postgres;
