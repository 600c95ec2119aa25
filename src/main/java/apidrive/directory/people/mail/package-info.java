/**
 * The mail server, the e-mails with links, and the record of whether e-mail works.
 *
 * <p>Links begin with the URL in the node's settings. The Host header was rejected: an attacker can forge it, and
 * would get the token of a victim who opens the link.
 */
package apidrive.directory.people.mail;
