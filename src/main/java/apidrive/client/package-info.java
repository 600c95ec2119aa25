/**
 * The command line: stores files on API Drive servers, downloads, verifies and renews them, and manages a network.
 *
 * <p>{@link ApiDriveCommand} lists all commands. This package has those for manifests and administration,
 * {@code files} those for files and folders, and {@code login} those for the saved login. Commands move chunks through
 * {@code chunks}, send requests through {@code http}, and print through {@code cli}.
 *
 * <p>{@code FsckCommand} asks a server for one page of checks at a time, so no call takes long.
 *
 * <p>The client trusts no response: it limits the size of bodies, and verifies ids and digests.
 */
package apidrive.client;
