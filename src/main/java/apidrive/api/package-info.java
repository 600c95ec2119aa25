/**
 * The HTTP layer, with one sub-package for each protocol. A protocol translates requests into calls of the services
 * below it; the services make all decisions, so the same rules apply in every protocol.
 *
 * <p>The native API is in {@code drive} (chunks), {@code object}, {@code files} and {@code account}.
 * {@code sos}, {@code dtfc}, {@code hifadhi} and {@code cloudstrype} serve the clients of older systems, and
 * {@code route} chooses the protocol for a request. {@code peer} serves other nodes, and {@code web} serves the pages.
 *
 * <p>{@code auth} identifies the caller, {@code forward} passes requests on to a node that has the directory,
 * {@code form} parses forms, and {@code http} has the helpers that all protocols share.
 */
package apidrive.api;
