/**
 * The embedded PostgreSQL, which a node starts when it was given no database. {@link EmbeddedDatabase} is the entry
 * point. The node that creates a drive also starts {@link EmbeddedDirectory}, a second server for the names. Once
 * other full nodes have joined, up to three of them run that as a {@link ReplicatedServer} each.
 * {@link ServerSizes} fits each server to its machine.
 */
package apidrive.postgres.embedded;
