/**
 * The directory: folders, files, their versions and rights, and the people who use them, as rows in PostgreSQL. The
 * bytes of files are chunks in the network. For each content the directory has the root, the hashes, and the pin
 * ({@link apidrive.cluster.release.PinId}) that keeps its chunks.
 *
 * <p>It has six layers. Each may import only those before it in this list:
 *
 * <ol>
 * <li>{@code base}: the connection, paths, secrets, rights, and who a client is.
 * <li>{@code files}: spaces, folders and versions, with their changes, history and quotas.
 * <li>{@code features}: what builds on files in every protocol, such as shares, the search and stores.
 * <li>{@code protocols}: the queries and rows that only one protocol needs.
 * <li>{@code people}: accounts, groups, credentials, and the ways to sign in.
 * <li>{@code dumps}: copies of the whole directory.
 * </ol>
 */
package apidrive.directory;
