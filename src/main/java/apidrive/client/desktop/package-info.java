/**
 * {@code apidrive member}: lends disk space to a server.
 *
 * <p>The command registers once, and saves a {@link DesktopIdentity} in its folder. Then {@link ServerLinks} keeps a
 * {@link ServerLink} to each full node. Each receives commands, which a {@link PieceFolder} executes. The member
 * decides nothing: the nodes verify, repair and delete pieces.
 */
package apidrive.client.desktop;
