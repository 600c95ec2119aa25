/**
 * What peers call: {@code POST /api/peer/*}, bytes in and bytes out.
 *
 * <p>{@link apidrive.api.peer.PeerServlet} checks the {@link apidrive.peer.transport.RequestSigner} of every call in one place and hands
 * its bytes to the {@link apidrive.peer.transport.PeerRoute} of its path. A package that answers peers implements routes and knows
 * nothing of HTTP; {@link apidrive.Node} gathers them. JAX-RS was ruled out here as it was for single chunks: replicas
 * come through this protocol as often as chunks through the other.
 */
package apidrive.api.peer;
