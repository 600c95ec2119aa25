/**
 * The second factor of an account: an authenticator app (RFC 6238), and recovery codes for the day when it is lost.
 *
 * <p>A client sends the code together with the password, so no session exists until both are right. A session that
 * waits for its code was rejected, because every protocol would have to know that state. Wrong codes are counted in
 * the row of the factor, under its lock: more addresses or more nodes give an attacker no more guesses.
 */
package apidrive.directory.people.factor;
