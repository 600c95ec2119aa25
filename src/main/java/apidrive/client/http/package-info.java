/**
 * Sends the client's requests, with timeouts, retries, hedging and batching.
 *
 * <p>{@code Http} wraps one asynchronous HTTP client. A thread per connection was rejected: hundreds of threads cost a
 * small machine too much time and memory. {@code HedgedRequest} sends a {@code Query} to its {@code Candidates} until
 * one answers. {@code RequestBatcher} combines the requests for a server but answers each separately, so callers need
 * not know about batches. All chunks share one {@code Server} object per server, with its latency and back-off, so one
 * failure keeps the other chunks away from that server.
 *
 * <p>Every full node answers for the files of a drive. {@code DriveNodes} knows them, and {@code Failover} sends a
 * request for the server of a command to another one if that server fails. Callers keep using the server's URLs, so
 * tokens, journals and keys stay bound to the one name that the user chose.
 *
 * <p>{@code Discovery} finds out whether servers form a network. {@code Tokens} decides which token a request carries.
 */
package apidrive.client.http;
