/**
 * Forwards requests for files, links and accounts to the node that has the directory, like a reverse proxy.
 *
 * <p>Whole requests are forwarded, with their bytes. So only nodes with access to the directory's database check
 * rights and encrypt files. Storing the bytes on the forwarding node was rejected: each route needed a second
 * implementation. To spread the load of large transfers, give more nodes access to the database.
 */
package apidrive.http.forward;
