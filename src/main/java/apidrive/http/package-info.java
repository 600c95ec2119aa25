/**
 * HTTP helpers that all protocols share: request bodies, conditions, client addresses, rate limits and request
 * metrics.
 *
 * <p>{@link ContentNegotiation} chooses the format of the answer before a request is served, and
 * {@link ProblemAnswers} turns every failure into an answer. Routes that bypass JAX-RS, such as each
 * {@link apidrive.http.route.Handler}, return an {@link Answer}.
 */
package apidrive.http;
