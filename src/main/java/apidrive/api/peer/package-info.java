/**
 * The routes that peers call: {@code POST /api/peer/*}, with binary requests and answers.
 *
 * <p>{@link PeerHandler} verifies each call with {@link apidrive.cluster.transport.RequestSigner} and passes its body
 * to the {@link apidrive.cluster.transport.PeerRoute} for its path. Other packages implement these routes without
 * depending on HTTP; {@link apidrive.app.Node} collects them. JAX-RS is too slow here: peers send replicas as often as
 * clients send chunks.
 */
package apidrive.api.peer;
