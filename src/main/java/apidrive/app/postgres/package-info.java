/**
 * The embedded PostgreSQL, which a node starts when it was given no database. {@link EmbeddedDatabase} is the entry
 * point. The node that creates a drive also starts {@link EmbeddedDirectory}, a second server for the names.
 */
package apidrive.app.postgres;
