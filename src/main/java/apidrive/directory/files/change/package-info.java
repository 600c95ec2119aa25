/**
 * Changes files and folders. {@link Directory} is the entry point.
 *
 * <p>Each {@link Change} is atomic: it checks the client's preconditions and rights, and adds a row to the log of
 * changes. Concurrent writes and deletions of one caller in one private space commit together
 * ({@link SharedTransactions}). The rules are the same either way: they read a {@link LockedPath}, and produce
 * {@link PendingRows}. Each transaction ends by charging what it has added to the
 * {@linkplain apidrive.directory.files.quota ledger}.
 *
 * <p>A transaction that writes or deletes a file takes a shared advisory lock on the space; a transaction that moves
 * or deletes a folder takes it exclusively. So no file is added to a folder that is being deleted. Locking the row of
 * each folder in a path was rejected: it took a fifth of the time of writing a small file. A name that does not exist
 * is not locked: the loser of a race for it violates a unique index, and runs again.
 */
package apidrive.directory.files.change;
