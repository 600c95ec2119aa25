/**
 * The log of changes and its readers.
 *
 * <p>A change adds its {@link Event} to the log in its own transaction, and a trigger notes each entry that it
 * touches. No writer updates the row of a folder above: all writers of a space would wait for the row of its top
 * folder. Instead a {@link Fold} takes the committed rows of one space, gives those of the log their final positions,
 * and updates the size, count and tag of each folder concerned, and the index of names. {@link FoldJob} does
 * that every second, and a reader that needs the newest state does it first.
 *
 * <p>The numbers of a sequence are no cursor, because transactions commit in another order. Reading only the rows of
 * transactions below the oldest running one was rejected: any long transaction on the server would stall all readers.
 */
package apidrive.directory.files.log;
