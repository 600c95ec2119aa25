/**
 * Decides which code gets a request. {@link RouteTable} says what each route is, and all filters ask it. The last of
 * them, {@link Dispatcher}, calls a {@link Handler} or JAX-RS, and answers 404 for a path without a row. Annotations
 * on the resources were rejected: a forgotten one leaves a route open, and the first filters run before a resource is
 * chosen. {@link ConfirmationFilter} holds back the answer to a change until a standby of the directory has confirmed
 * what it says, in all protocols.
 *
 * <p>The protocols of other systems share one URL root, although each system expects its own. A {@link Protocol}
 * claims requests by HTTP method and path pattern; claims never overlap. {@link ProtocolFilter} checks the protocols
 * in order, before the native routes. Each system also has its own path prefix, such as {@code /sos}, for clients that
 * accept a base URL with a path; unclaimed requests there get that system's error. A port that the settings assign to
 * protocols serves nothing else, so a firewall can separate uploads from downloads, as with the original systems.
 *
 * <p>S3 needs no prefix, because its signature identifies it: a signed request goes to S3 whatever its path, so a
 * bucket may be called {@code api} or {@code dav}. The prefix {@code /s3} names no bucket, because it is too short.
 *
 * <p>At the shared root, an unclaimed request that is not for a native route gets dtfc's error. Unless a protocol does
 * its own authentication, each request first passes the {@link apidrive.http.auth.Authenticator}; the protocol formats
 * any refusal.
 *
 * <p>Servlet mappings cannot match HTTP methods or path patterns. A path that two systems share (one takes a PUT of
 * any name, another a GET of some names) would need a servlet that does the same as ProtocolFilter. Virtual hosts or
 * one context for each protocol would need container configuration, because a WAR is a single context.
 */
package apidrive.http.route;
