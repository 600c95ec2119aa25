/**
 * Accounts and groups ({@code account}), the ways to sign in ({@code signin}, {@code factor}, {@code ldap},
 * {@code provider}), and what a client then sends with its requests ({@code credential}). All result in an
 * {@link apidrive.directory.base.identity.Identity}.
 *
 * <p>This layer is above the files, because deleting an account must also deal with its files, shares and stores.
 */
package apidrive.directory.people;
