/**
 * Signed HTTP calls between nodes.
 *
 * <p>{@link PeerClient} sends a call to an address that {@link PeerAddress} allows, and a {@link PeerRoute} answers
 * it. {@link RequestSigner} authenticates the sender, network and receiver, and prevents replays.
 *
 * <p>A signature costs a tenth of a millisecond per call. Session keys would save that, but add state on which two
 * nodes can disagree. The JDK's HTTP client was rejected: it resolves names itself, so DNS rebinding could bypass the
 * address check.
 */
package apidrive.cluster.transport;
