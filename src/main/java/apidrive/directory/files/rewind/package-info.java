/**
 * Shows a private folder as it was, and brings it back to that state.
 *
 * <p>{@link Past} reads the tree of a moment from the present and earlier places of entries, and from the times of
 * versions. {@link Comparison} is the one statement that compares it with the present; both the {@link Preview} and
 * the plan of a rewind select from it, so they cannot disagree. {@link Rewinds} stores the plan as rows, and each
 * {@link Batch} runs and deletes some of them in one transaction. So {@link RewindJob} can finish it on any node.
 *
 * <p>An {@link Undo} is a rewind of only what one {@link Actor} has changed. It has the same preview, steps and
 * batches, but another plan, because its result is no tree that has ever existed: {@link Tree} reads where each
 * changed entry was before the actor came, and {@link UndoPlan} and {@link Names} fit that to the work of others. They
 * work in memory, because their rules depend on each other in a way that one statement cannot readably express.
 *
 * <p>A rewind only moves entries and adds versions, so another rewind undoes it. Replaying the log of changes
 * backwards was rejected: it would take twenty steps for a file that was overwritten twenty times. One transaction was
 * rejected too: it would keep all writers of a large space waiting, and show no progress.
 */
package apidrive.directory.files.rewind;
