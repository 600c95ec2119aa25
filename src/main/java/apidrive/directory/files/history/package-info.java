/**
 * The history of private spaces: replaced versions and the trash. It does not count against the quota. It is kept for
 * a number of days, within a budget in bytes, and over the budget the bytes that were current for the shortest time
 * go first. A limit on the number of versions was rejected, because a few autosaves would erase last month's work.
 *
 * <p>Writers only mark what they replace, and {@link apidrive.directory.files.history.HistoryJob} removes it. Choosing
 * in the writer's transaction was rejected, because that needs the whole history.
 *
 * <p>The job takes changed spaces from a {@linkplain apidrive.directory.files.history.HistoryQueue queue}, and
 * {@linkplain apidrive.directory.files.history.HistoryCount counts} each in pages. Only a complete count leads to a
 * removal. A count that a restart interrupts begins again, because it would be out of date.
 */
package apidrive.directory.files.history;
