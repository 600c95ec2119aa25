/**
 * General-purpose helpers that batch or limit work.
 *
 * <p>{@link GroupCommit} combines concurrent writes into one transaction, on threads of its own. {@link Combiner}
 * combines concurrent calls on the callers' threads, so a single call needs no thread switch.
 * {@link Bulkhead} limits how many calls use an outside resource at a time, {@link FairQueue} lets clients take turns
 * for places, and {@link Throttle} lets background jobs give way to clients. All queues are bounded: an
 * overloaded node answers BUSY instead of running out of memory.
 */
package apidrive.common.batch;
