/**
 * The embedded PostgreSQL, which a node starts when it was given no database. {@link EmbeddedDatabase} is the entry
 * point.
 */
package apidrive.app.postgres;
