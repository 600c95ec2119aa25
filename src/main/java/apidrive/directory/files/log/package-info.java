/**
 * The log of changes, the log of reads, and their readers.
 *
 * <p>A change adds its {@link Event} to the log in its own transaction, and a trigger notes each entry that it
 * touches. No writer updates the row of a folder above: all writers of a space would wait for the row of its top
 * folder. Instead a {@link Fold} takes the committed rows of one space, gives those of the log their final positions,
 * and updates the size, count, date and tag of each folder concerned, and the index of names. {@link FoldJob} does
 * that every second, and a reader that needs the newest state does it first.
 *
 * <p>The numbers of a sequence are no cursor, because transactions commit in another order. Reading only the rows of
 * transactions below the oldest running one was rejected: any long transaction on the server would stall all readers.
 *
 * <p>Reads have a table of their own, which {@link ReadLog} fills in batches: they are many, change nothing, and are
 * not shown to the other users of a file. {@link AdministratorReads} are the exception, because the owner must learn
 * of them. They also go to the log of changes, before the bytes are sent, and no setting turns that off.
 */
package apidrive.directory.files.log;
