/**
 * The web server of {@code serve}. {@link JettyServer} configures Jetty, and deploys the WAR in it.
 *
 * <p>The other classes limit the size and the memory of what arrives before a request reaches the gate.
 * {@link FairConnector} lets addresses take turns, and {@link ConnectionMemory} gives each a share of the heap.
 * {@link TlsConnection} and {@link CountedConnection} apply both to TLS and to HTTP.
 *
 * <p>{@link AccessLog} replaces Jetty's log format, which contains ids that would let a reader download the data.
 */
package apidrive.app.jetty;
