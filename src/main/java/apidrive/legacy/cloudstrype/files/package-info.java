/**
 * Cloudstrype's files: the filesystem and chunk services of its second generation, and the directories, files, tags,
 * options and statistics of its first. {@link FilesProtocol} joins all routes.
 *
 * <p>A user's files are those in the space of the account. A Cloudstrype chunk is a file too, in the folder
 * {@code .cloudstrype/chunks/}. Storing it as a chunk of the network was rejected: those have at most 64 KiB, and no
 * owner, quota or encryption.
 */
package apidrive.legacy.cloudstrype.files;
