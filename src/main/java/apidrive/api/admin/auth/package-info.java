/**
 * Sign-in for the admin API, to which {@link apidrive.http.auth.AccessFilter} admits only administrators. An
 * administrator has an account, or a token or one-time link from {@link TokenResource}.
 * {@link SessionResource} exchanges a token or link for a browser session.
 *
 * <p>Tokens and links are in the node's own database, so they work while the directory is down.
 */
package apidrive.api.admin.auth;
