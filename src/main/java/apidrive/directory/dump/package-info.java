/**
 * Backups of the directory, stored in the network itself.
 *
 * <p>{@link DumpJob} writes a {@link Dump} once an hour, encrypts it with the network's key, and stores it as an
 * object. {@link DumpList} announces it to all peers, so that a new server can find and restore it if the node with
 * the directory is lost.
 */
package apidrive.directory.dump;
