/**
 * Creates, reads and replaces the key files of a node, and fetches them with a join token. {@link AdminAccess} lets an
 * operator who has these files in from the command line.
 */
package apidrive.backup.keys;
