/**
 * General-purpose helpers that batch or limit work.
 *
 * <p>{@link GroupCommit} combines concurrent writes into one transaction, on threads of its own. {@link ReadBatcher}
 * combines concurrent reads into one statement, on the callers' threads, so a single read needs no thread switch.
 * {@link Bulkhead} limits how many calls run at a time, and {@link Throttle} limits the bytes per second of background
 * jobs; {@link WriteBudget} does that for the rows that a client makes the node write.
 * All queues are bounded: an overloaded node answers BUSY instead of running out of memory.
 *
 * <p>Every queue gives each client a share, by the one rule of {@link FairQueue}. A client is an address, and within
 * it a credential. Shares for accounts alone were rejected: a request must wait for a thread and a connection before
 * its account is known, and one person can register many accounts.
 *
 * <p>The queues find the client of the request in the thread-local {@link Client#CURRENT}, which the thread that
 * serves the request sets. A parameter was rejected, because every call between a protocol and a queue would have to
 * pass it on.
 */
package apidrive.common.batch;
