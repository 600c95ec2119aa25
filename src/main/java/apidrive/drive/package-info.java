/**
 * All that a caller can do with files. Every protocol holds a {@link Drive}, so a rule about files is written once,
 * here. A rule for all uploads belongs in {@code upload}.
 *
 * <p>The bytes of a file are stored first, each chunk with a new pin, and then the directory commits the file together
 * with that pin. A crash in between leaves chunks with a pin that the directory does not have; nodes delete them
 * later. The other order could leave files without bytes.
 *
 * <p>So every write has three steps: check, store, commit. {@link Drive#write} shows them. A protocol that names its
 * files in its own way takes the same steps, with its own check or commit. Queries that only one protocol needs stay
 * in the directory: wrapping them here would only add methods that forward a call.
 */
package apidrive.drive;
