/**
 * Identifies clients and limits their rate.
 *
 * <p>{@link apidrive.access.ClientAddresses} finds the address behind trusted proxies.
 * {@link apidrive.access.StoreQuota} counts the chunks that each address stores per period. It counts in memory and
 * saves to the database every few seconds, so the counts survive a restart and all WARs on one database share them.
 * Exact shared counts would cost a row lock per chunk. Reads are not counted: they use no space, and the queues limit
 * their load.
 *
 * <p>Accounts are in {@link apidrive.directory.account}. This package has their building blocks: random secrets,
 * password hashes, the login throttle, and the {@link apidrive.access.MasterKey}.
 */
package apidrive.access;
