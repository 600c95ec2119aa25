/**
 * Finds out which client sent a request, for all protocols.
 *
 * <p>{@link Authenticator} turns a cookie, token or JWT into a {@link apidrive.directory.base.right.Caller}, whose
 * rights the directory checks. Chunks and objects have no rows in the directory and must be readable while it is down.
 * They are public, or encrypted, so {@link AccessFilter} applies only the node's public access setting to them:
 * clients must sign in for anything that it does not allow. That filter also guards the admin routes. It and
 * {@link CorsFilter} take their rules from {@link apidrive.http.route.RouteTable}.
 */
package apidrive.http.auth;
