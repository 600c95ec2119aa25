/**
 * Cloudstrype's routes for accounts: the planned service {@code /api/auth}, and the first generation's
 * {@code /api/rest-auth}. Its users and groups are the accounts and groups of the directory.
 *
 * <p>The original returned the same key at each login. That was rejected, because the database would have to store the
 * key in recoverable form. Here each login opens a session, whose secret is the key.
 */
package apidrive.legacy.cloudstrype.auth;
