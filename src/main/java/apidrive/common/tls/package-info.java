/**
 * The certificates that a node presents: read from an operator's PEM files and reloaded, or derived from a secret.
 *
 * <p>Rejected: file system notifications. They miss the symbolic links that certbot and Kubernetes swap.
 */
package apidrive.common.tls;
