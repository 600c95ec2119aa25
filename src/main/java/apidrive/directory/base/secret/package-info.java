/**
 * Creates, hashes, signs and encrypts secrets: random tokens, password hashes, JSON Web Tokens, and the
 * {@link MasterKey}. The {@link PasswordThrottle} slows the guessing of passwords.
 */
package apidrive.directory.base.secret;
