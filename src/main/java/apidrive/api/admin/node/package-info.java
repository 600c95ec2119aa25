/**
 * The admin resources for a node and what it stores: its status, database, chunks, objects and blocks.
 * {@link ChunkTable} and {@link DatabaseStatistics} contain their larger queries.
 */
package apidrive.api.admin.node;
