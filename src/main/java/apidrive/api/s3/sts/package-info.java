/**
 * Temporary credentials, as the AWS Security Token Service (STS) gives them. {@link SecurityTokenService} answers its
 * requests, and {@link TemporaryKeys} turns a session token back into a key. A temporary key has no row: a catalogue
 * of tables asks for thousands a day, and each ends with its maker anyway.
 */
package apidrive.api.s3.sts;
