/**
 * Creates, hashes, signs and encrypts secrets: random tokens, password hashes, JSON Web Tokens, and the
 * {@link MasterKey}.
 */
package apidrive.directory.secret;
