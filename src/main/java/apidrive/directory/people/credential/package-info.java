/**
 * What a client sends with each request. {@link Sessions} has the cookies of browsers, and the short-lived JWTs and
 * refresh tokens of programs. {@link Credentials} has tokens, app passwords and access keys.
 *
 * <p>These secrets are 256 random bits, which cannot be guessed, so SHA-256 is enough to hash them. A session refers
 * to the credential that opened it, so deleting a password or token ends its sessions in the same transaction. A JWT
 * names its session, which is looked up for each request. Stateless JWTs were rejected, because they would outlast a
 * sign-out.
 */
package apidrive.directory.people.credential;
