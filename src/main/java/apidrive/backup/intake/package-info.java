/**
 * The admin routes through which {@code apidrive import} fills a drive. They make the ordinary changes, and can also
 * set what the ordinary routes choose themselves: old hashes, tokens, authors and times. Each request can be repeated.
 */
package apidrive.backup.intake;
