/**
 * Identifies clients by their address, and limits how fast they upload without an account.
 *
 * <p>{@link ClientAddresses} finds the address behind trusted proxies. {@link UploadQuota} counts the chunks that each
 * address stores per period. It counts in memory and saves to the database every few seconds, so the counts survive a
 * restart and all WARs on one database share them. Exact shared counts would cost a row lock per chunk. Reads are not
 * counted: they use no space, and the queues limit their load.
 */
package apidrive.http.limit;
