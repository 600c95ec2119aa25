/**
 * General-purpose helpers that batch or limit work.
 *
 * <p>{@link GroupCommit} combines concurrent writes into one transaction, on threads of its own. {@link ReadBatcher}
 * combines concurrent reads into one statement, on the callers' threads, so a single read needs no thread switch.
 * {@link Bulkhead} limits how many calls run at a time, and {@link Throttle} limits the bytes per second of background
 * jobs. All queues are bounded: an overloaded node answers BUSY instead of running out of memory.
 *
 * <p>A bulkhead for transfers finds the client of the request in the thread-local {@link Client#CURRENT}, which the
 * thread that serves the request sets. A parameter was rejected, because every call between a protocol and the
 * bulkhead would have to pass it on.
 */
package apidrive.common.batch;
