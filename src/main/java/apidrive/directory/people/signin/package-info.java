/**
 * Signs people in, and so opens a session. {@link Passwords} does it with a password, which is hashed with Argon2id,
 * and {@link ExternalSignIn} when a cloud or an identity provider proves who the client is.
 */
package apidrive.directory.people.signin;
