/**
 * Tells people about new shares, links that have stopped, and the files that arrive through their links: on the Files
 * page, and by e-mail if a node has a mail server.
 *
 * <p>{@link apidrive.directory.features.news.News} is read from the shares and the log of changes. A queue of messages
 * was rejected: each upload would write to it, a share with a group would write a row for each member, and a share
 * that is deleted at once would still be announced.
 */
package apidrive.directory.features.news;
