/**
 * Tells people about new shares, links that have stopped, and the files that arrive through their links: on the Files
 * page, and by e-mail if a node has a mail server.
 *
 * <p>{@link apidrive.directory.features.news.News} is read from the shares and the log of changes. A queue of messages
 * was rejected: each upload would write to it, a share with a group would write a row for each member, and a share
 * that is deleted at once would still be announced.
 *
 * <p>{@link apidrive.directory.features.news.AlertJob} finds a credential that overwrites or deletes many files. An
 * alert is stored, because it outlasts its credential, and it stays until it is dismissed: a thief's session could
 * mark the other news as seen. A cursor by time would miss late commits and nodes with a slow clock.
 */
package apidrive.directory.features.news;
