/**
 * Webhooks: URLs that get S3's events for the files in a folder.
 *
 * <p>A {@link Webhook} is a {@link Cursor} in the folded log of its space. While one watches a path, each row of the
 * log for that path lists the files that it created or removed. {@link WatchedLog} turns those rows into
 * {@link Message}s, and {@link Deliveries} moves the cursor after the receiver has accepted one. {@link Webhooks} has
 * what people do with them.
 *
 * <p>A queue for each webhook was rejected: writers would pay for each one, and a dead receiver would fill the
 * database. So was reading sizes and the contents of folders when an event is sent: they may have changed by then.
 */
package apidrive.directory.features.webhook;
