/**
 * Sends the client's requests, with timeouts, retries, hedging and batching.
 *
 * <p>{@code Http} wraps one asynchronous HTTP client. A thread per connection was rejected: hundreds of threads cost a
 * small machine too much time and memory. {@code HedgedRequest} sends a {@code Query} to its {@code Candidates} until
 * one answers. {@code RequestBatcher} combines the requests for a server but answers each separately, so callers need
 * not know about batches. All chunks share one {@code Server} object per server, with its latency and back-off, so one
 * failure keeps the other chunks away from that server.
 *
 * <p>{@code Discovery} finds out whether servers form a network. {@code Tokens} decides which token a request carries.
 */
package apidrive.client.http;
