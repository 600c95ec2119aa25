/**
 * Logs in and out, and gives commands their server and token.
 *
 * <p>{@code Login} is the saved server, account and token; {@code ServerOptions} can override it. The token goes only
 * to the server of the login. Sending it to all servers of the network was rejected: strangers can join an open
 * network.
 */
package apidrive.client.login;
