/**
 * The terms of the gate, which admits all requests; {@code http.connection} has the gate itself.
 *
 * <p>Each route has a {@link RequestClass}, and each class has the places and the queue that {@link GateLimits}
 * computes. Clients take turns for the places. A client is an account, or an address if there is none. Behind the
 * gate, all queues serve in the order of arrival.
 *
 * <p>The size of some work shows only in its route: the same GET returns a letter or a film. Such a request begins as
 * a light one, and uses its {@link Admission} to exchange its place for one of another class. It never has two.
 * A light request that turns out to be slow becomes a transfer by itself.
 *
 * <p>Rejected: a class that the URL alone decides, because a small download would then wait behind films. Also
 * rejected: shares of processors, heap and connections for each address, because an office is one address.
 */
package apidrive.common.gate;
