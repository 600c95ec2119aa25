/**
 * Finds out which client sent a request, for all protocols.
 *
 * <p>{@link apidrive.api.auth.Authenticator} turns a cookie, token or JWT into a
 * {@link apidrive.directory.right.Caller}, whose rights the directory checks. Chunks and objects have no rows in the
 * directory and must be readable while it is down. They are public, or encrypted, so
 * {@link apidrive.api.auth.AccessFilter} applies the node's public access to them: clients sign in for whatever that
 * setting does not allow.
 */
package apidrive.api.auth;
