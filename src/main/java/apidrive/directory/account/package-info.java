/**
 * Accounts, groups and authentication.
 *
 * <p>People sign in with a password ({@link Passwords}) and get a session: a cookie in a browser, or short-lived JWTs
 * with a refresh token in a program. Programs can also send a token, an app password or an access key with each
 * request ({@link Credentials}). All result in an {@link Identity}.
 *
 * <p>Passwords are hashed with Argon2id. All other secrets are 256 random bits, which cannot be guessed, so SHA-256 is
 * enough for them. A session refers to the credential that opened it, so deleting a password or token ends its
 * sessions in the same transaction. A JWT names its session, which is looked up for each request. Stateless JWTs were
 * rejected, because they would outlast a sign-out.
 */
package apidrive.directory.account;
