/** The routes of the native API for signing in, for one's own account, and for shares. */
package apidrive.api.accounts;
