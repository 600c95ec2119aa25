/**
 * HTTP helpers that all protocols share: request bodies, conditions, client addresses, rate limits and request
 * metrics.
 *
 * <p>{@link apidrive.http.ContentNegotiation} chooses the format of the answer before a request is served, and
 * {@link apidrive.http.ProblemAnswers} turns every failure into an answer. Routes that bypass JAX-RS, such as each
 * {@link apidrive.http.route.Handler}, return an {@link apidrive.http.Answer}.
 */
package apidrive.http;
