/**
 * {@code apidrive member}: lends disk space to a server.
 *
 * <p>The command registers once, and saves a {@link DesktopIdentity} in its folder. Then one {@link ServerLink} for
 * each address of the server receives commands, which a {@link PieceFolder} executes. The member decides nothing: the
 * server verifies, repairs and deletes pieces.
 */
package apidrive.client.desktop;
