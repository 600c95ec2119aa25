package apidrive.app.jetty;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

import apidrive.directory.files.log.Event;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * A TLS connection that counts the memory of its handshake, and limits the records that carry no data.
 *
 * <p>Plain HTTP gets an explanation. Rejected: a redirect, which would hide that a client sends its password
 * unencrypted; and Jetty's protocol detection, during which {@link ConnectionMemory} would not count the connection.
 */
final class TlsConnection extends SslConnection {
    /** The heap that TLS adds to a connection: the engine, and an unfinished record or handshake message. */
    static final int HEAP_BYTES = 48 * 1024;

    /** An estimate of a parsed hello. The worst known, with thousands of key shares, takes 77 times its length. */
    private static final int HEAP_PER_HANDSHAKE_BYTE = 32;
    /** Only this much is freed after a handshake, because the session keeps lists from a larger hello. */
    private static final int USUAL_HANDSHAKE_HEAP = 2_048 * HEAP_PER_HANDSHAKE_BYTE;
    /** Clients name about 20. A session keeps the list, also for a connection that resumes it with a small hello. */
    private static final int MAX_SIGNATURE_ALGORITHMS = 128;
    /**
     * Jetty reads on, outside all queues, while records arrive that have no data, such as key updates (RFC 8446
     * §4.6.3). A handshake has about five of them. A long transfer earns more.
     */
    private static final int MAX_EMPTY_RECORDS = 32;
    private static final int BYTES_PER_FURTHER_RECORD = 1 << 20;
    private static final String ADVICE =  // JSON, because the command line and joining nodes show this member
            "{\"detail\": \"This port uses HTTPS. Begin the address with https:// instead of http://\"}\n";
    private static final String PLAIN_ANSWER = "HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\n"
            + "Content-Length: " + ADVICE.length() + "\r\nConnection: close\r\n\r\n" + ADVICE;

    private final AtomicLong handshakeHeap = new AtomicLong();
    private final AtomicLong emptyRecords = new AtomicLong();
    private volatile boolean hasInput;

    TlsConnection(Connector connector, SslContextFactory tls, EndPoint socket, SSLEngine engine) {
        super(connector.getByteBufferPool(), connector.getExecutor(), tls, socket, engine);
        addHandshakeListener(new SslHandshakeListener() {
            @Override
            public void handshakeSucceeded(Event event) throws SSLException {
                ExtendedSSLSession session = (ExtendedSSLSession) engine.getSession();
                if (session.getPeerSupportedSignatureAlgorithms().length > MAX_SIGNATURE_ALGORITHMS) {
                    session.invalidate();
                    throw refuse("too many signature algorithms");
                }
                countHandshakeHeap(-Math.min(handshakeHeap.get(), USUAL_HANDSHAKE_HEAP));
            }
        });
    }

    @Override
    protected int networkFill(ByteBuffer input) throws IOException {
        int count = super.networkFill(input);
        if (count > 0 && !hasInput) {
            hasInput = true;
            if (Character.isUpperCase(input.get(input.position()))) {  // an HTTP method; TLS begins with byte 22
                BufferUtil.clear(input);
                getEndPoint().flush(US_ASCII.encode(PLAIN_ANSWER));
                getEndPoint().shutdownOutput();
                throw new EofException("plain HTTP on a TLS port");
            }
        }
        return count;
    }

    @Override
    protected SSLEngineResult unwrap(SSLEngine engine, ByteBuffer input, ByteBuffer output) throws SSLException {
        SSLEngineResult result = KeyUpdateLimit.unwrap(engine, input, output);
        if (result.bytesConsumed() > 0 && result.bytesProduced() == 0) {
            long earned = (getBytesIn() + getBytesOut()) / BYTES_PER_FURTHER_RECORD;
            if (emptyRecords.incrementAndGet() > MAX_EMPTY_RECORDS + earned) {
                throw refuse("too many TLS records without data");
            }
            countHandshakeHeap((long) result.bytesConsumed() * HEAP_PER_HANDSHAKE_BYTE);
        } else if (result.bytesProduced() > 0 && !http().admitTlsRecord()) {
            throw refuse("too many TLS records in one header, or between two chunks");
        }
        return result;
    }

    private SSLException refuse(String reason) {
        getExecutor().execute(getEndPoint()::close);
        return new SSLException(reason);
    }

    private CountedConnection http() {
        return (CountedConnection) getSslEndPoint().getConnection();
    }

    private void countHandshakeHeap(long bytes) {
        handshakeHeap.addAndGet(bytes);
        http().countTlsBytes(bytes);
    }
}
