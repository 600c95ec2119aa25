package apidrive.app.launch;

import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;

import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * A connection of Jetty that reports to {@link ConnectionMemory}. Jetty limits only the bytes of a header, but parsed,
 * 32 KiB of short fields take 850 KB, and no filter sees a header that never ends. Only this internal class of Jetty
 * shows the fields as they arrive.
 */
final class CountedConnection extends HttpConnection implements ConnectionMemory.Connection {
    /** Header fields, trailer fields and query parameters together; as maxHeaderCount in ops/tomcat/server.xml. */
    private static final int MAX_FIELDS = 1_100;
    private static final int FIELD_BYTES = 160;  // the objects of one field
    private static final int COPIES = 6;  // of a header's text: in the parser's buffers, and in each form of the URL
    private static final int NETWORK_BYTES = 8;  // an IPv6 /64 is one client

    private final ConnectionMemory memory;
    private final String address;
    /** Never shrinks, because the parser keeps its buffers for the next request. */
    private final AtomicLong countedBytes = new AtomicLong();
    private volatile int fields;
    private volatile int trailerBytes;

    CountedConnection(HttpConfiguration http, Connector connector, EndPoint endPoint, ConnectionMemory memory) {
        super(http, connector, endPoint);
        this.memory = memory;
        byte[] remote = endPoint.getRemoteSocketAddress() instanceof InetSocketAddress socket
                ? socket.getAddress().getAddress() : new byte[0];
        this.address = HexFormat.of().formatHex(remote, 0, Math.min(remote.length, NETWORK_BYTES));
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public long silentMillis() {
        return ((IdleTimeout) getEndPoint()).getIdleFor();
    }

    @Override
    public void evict() {
        // Not close(), which would read the input while another thread parses it. Callbacks may wait for a route.
        getExecutor().execute(getEndPoint()::close);
    }

    @Override
    public void onOpen() {
        memory.add(this);
        super.onOpen();
    }

    @Override
    public void onClose(Throwable cause) {
        memory.remove(this);
        super.onClose(cause);
    }

    @Override
    public void onFillable() {
        super.onFillable();
        countBytes();  // of a header that is not complete yet
    }

    @Override
    protected RequestHandler newRequestHandler() {
        return new RequestHandler() {
            @Override
            public void startRequest(String method, String uri, HttpVersion version) {
                setFields((int) uri.chars().filter(character -> character == '&').count());
                super.startRequest(method, uri, version);
            }

            @Override
            public void parsedHeader(HttpField field) {
                setFields(fields + 1);
                if (field.getHeader() == HttpHeader.TRANSFER_ENCODING) {  // no event shows an incomplete trailer
                    trailerBytes = 2 * getHttpConfiguration().getRequestHeaderSize();
                }
                super.parsedHeader(field);
            }

            @Override
            public boolean headerComplete() {
                countBytes();
                return super.headerComplete();
            }

            @Override
            public void parsedTrailer(HttpField field) {
                setFields(fields + 1);
                countBytes();
                super.parsedTrailer(field);
            }
        };
    }

    private void setFields(int count) {
        if (count > MAX_FIELDS) {
            throw new HttpException.RuntimeException(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431,
                    "a request has at most " + MAX_FIELDS + " header fields and query parameters");
        }
        fields = count;
    }

    private void countBytes() {
        long bytes = (long) COPIES * getParser().getHeaderLength() + (long) FIELD_BYTES * fields + trailerBytes;
        long before = countedBytes.getAndAccumulate(bytes, Math::max);
        if (bytes > before) {
            memory.grow(this, bytes - before);
        }
    }
}
