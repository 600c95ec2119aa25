/**
 * Backups of the directory, stored in the network itself.
 *
 * <p>{@link apidrive.directory.dump.DumpJob} writes a {@link apidrive.directory.dump.Dump} once an hour, encrypts it
 * with the network's key, and stores it as an object. {@link apidrive.directory.dump.DumpList} announces it to all
 * peers, so that a new server can find and restore it if the node with the directory is lost.
 */
package apidrive.directory.dump;
