/**
 * Sign-in for the admin API, to which {@link apidrive.http.auth.AccessFilter} admits only administrators. An
 * administrator has an account, or a token or one-time link from {@link TokenResource}.
 * {@link SessionResource} exchanges a token or link for a browser session.
 *
 * <p>Tokens, links and sessions are rows of the directory, so they work on every full node. Only the link from
 * {@code admin-link} is in the node's own database: it is the way in while the directory is away, and on a storage
 * node.
 */
package apidrive.api.admin.auth;
