/**
 * Desktop members as stores: the node's side of Cloudstrype's array protocol.
 *
 * <p>Members are often behind NAT, so they connect to the node, and the node sends commands over that connection.
 * {@link Desktops} accepts and tracks the connections. Cloudstrype's client speaks the original protocol, with or
 * without TLS. {@code apidrive member} asks for the extended protocol in the TLS handshake, so the bytes that an
 * original client sees never change.
 *
 * <p>Every full node reads pieces, and any of them may run the jobs. So each node tells its members the addresses of
 * all ({@link DesktopNodes}), and {@code apidrive member} connects to each. That alone is not enough: a node may have
 * no port, a firewall may hide it, and Cloudstrype's client has only one connection. Such a node sends its commands
 * through another one ({@link DesktopRelay}).
 *
 * <p>A member proves its identity with a random GUID, because that is all the original client can send. Client
 * certificates would be a second mechanism, and would add nothing: {@code apidrive member} sends its GUID only inside
 * TLS, after it has checked the node's pinned key.
 */
package apidrive.piece.desktop;
