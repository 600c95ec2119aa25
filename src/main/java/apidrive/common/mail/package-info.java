/**
 * Sends e-mail by SMTP. A {@link Mail} is a few paragraphs of plain text; the {@link Mailer} adds the same as HTML.
 *
 * <p>E-mails wait in the memory of a node, and are not retried. A queue in the database was rejected: it would store
 * links that set passwords, and everything that an e-mail says can also be found on the pages.
 */
package apidrive.common.mail;
