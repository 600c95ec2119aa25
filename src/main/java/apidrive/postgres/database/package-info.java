/**
 * Finds and opens the databases of a node: its own, and that of the directory, which may be on another machine and may
 * move.
 */
package apidrive.postgres.database;
