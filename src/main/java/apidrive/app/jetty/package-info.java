/**
 * The web server of {@code serve}. {@link JettyServer} configures Jetty, and deploys the WAR in it.
 *
 * <p>The other classes limit the size and the memory of what arrives before a request reaches the gate.
 * {@link TlsConnection} and {@link CountedConnection} count it for TLS and for HTTP, and {@link ConnectionMemory}
 * closes connections when their part of the heap is full.
 *
 * <p>{@link AccessLog} replaces Jetty's log format, which contains ids that would let a reader download the data.
 */
package apidrive.app.jetty;
