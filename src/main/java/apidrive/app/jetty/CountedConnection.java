package apidrive.app.jetty;

import static apidrive.common.net.HeaderMemory.MAX_ITEMS;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

import apidrive.common.net.ClientNetwork;
import apidrive.common.net.HeaderMemory;
import apidrive.http.connection.GateFilter;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.Callback;

/**
 * A connection of Jetty that reports to {@link ConnectionMemory}. Jetty limits only the bytes of a header, but parsed,
 * 32 KiB of short fields take 850 KB, and no filter sees a header that never ends. Only this internal class of Jetty
 * shows the fields as they arrive; {@code WorstTreeIT} fails if a new release no longer reports them.
 */
final class CountedConnection extends HttpConnection implements ConnectionMemory.Connection {
    /** Jetty parses the host again for each field whose name it knows. Browsers send about 15. */
    private static final int MAX_KNOWN_FIELDS = 64;
    /** The start of a host or URL with an IPv6 zone, which clients do not send (RFC 6874 §4). */
    private static final Pattern WITH_ZONE = Pattern.compile("([^/]+//)?[^/]*%");
    /** A connection with unread input keeps a buffer outside the heap. All of them get half as much as the heap. */
    private static final int BUFFER_DIVISOR = 4;
    /** Headers are decrypted outside all queues, and 30 KB in records of one byte take a quarter of a second. */
    private static final int MAX_RECORDS_PER_HEADER = 256;
    /** So is what lies between the data of two chunks, which may have an extension of that size (RFC 9112 §7.1.1). */
    private static final int MAX_RECORDS_BETWEEN_CHUNKS = 16;

    private final ConnectionMemory memory;
    private final String address;
    /** The layer below TLS, which knows its idle time, and closes without writing to the client. */
    private final EndPoint socket;
    /** Never shrinks, because the parser keeps its buffers for the next request. */
    private final AtomicLong countedBytes = new AtomicLong();
    private final AtomicInteger framingRecords = new AtomicInteger();
    private volatile int items;
    private volatile int trailerBytes;
    private volatile int bufferBytes;
    private volatile boolean isEvicted;
    private volatile boolean hasWriteFailed;

    CountedConnection(HttpConfiguration http, Connector connector, EndPoint endPoint, ConnectionMemory memory) {
        super(http, connector, endPoint);
        this.memory = memory;
        this.address = addressOf(endPoint);
        this.socket = endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint;
    }

    /** Returns the IPv4 address or IPv6 /56 of the client; empty if the connection has ended. */
    private static String addressOf(EndPoint endPoint) {
        return endPoint.getRemoteSocketAddress() instanceof InetSocketAddress client
                ? ClientNetwork.site(client.getAddress()) : "";
    }

    /** Counts heap that the TLS layer holds for this connection; a negative number frees it. */
    void countTlsBytes(long bytes) {
        memory.grow(this, bytes);
    }

    /** Counts a TLS record with data; returns false if too many in a row have had no byte of a body. */
    boolean admitTlsRecord() {
        if (getParser().inHeaderState()) {
            return framingRecords.incrementAndGet() <= MAX_RECORDS_PER_HEADER;
        }
        return !getParser().isChunking() || framingRecords.incrementAndGet() <= MAX_RECORDS_BETWEEN_CHUNKS;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public long silentMillis() {
        return ((IdleTimeout) socket).getIdleFor();
    }

    @Override
    public void evict() {
        isEvicted = true;
        // Not close(), which would read the input while another thread parses it. Callbacks may wait for a route.
        getExecutor().execute(socket::close);
    }

    @Override
    public void onOpen() {
        memory.add(this);
        shortenTimeoutIfStopping();
        super.onOpen();
    }

    /** A stop shortens the timeouts only once, and would wait for a connection that opens or ends a request later. */
    private void shortenTimeoutIfStopping() {
        if (getConnector().isShutdown()) {
            getEndPoint().setIdleTimeout(((AbstractConnector) getConnector()).getShutdownIdleTimeout());
        }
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

    /**
     * Ends the connection with each answer that Jetty gives by itself, as for {@code /WEB-INF/}. Such requests wait in
     * no queue of the node, so a client that pipelines them would keep a thread for as long as it likes.
     */
    @Override
    protected HttpStreamOverHTTP1 newHttpStream(String method, String uri, HttpVersion version) {
        return new HttpStreamOverHTTP1(method, uri, version) {
            @Override
            public void setIdleTimeout(long millis) {
                super.setIdleTimeout(millis);
                shortenTimeoutIfStopping();
            }

            @Override
            public void send(MetaData.Request head, MetaData.Response response, boolean isLast, ByteBuffer content,
                    Callback callback) {
                Request request = response == null ? null : getHttpChannel().getRequest();
                if (request != null && (hasWriteFailed || request.getAttribute(GateFilter.REACHED) == null)) {
                    getGenerator().setPersistent(false);  // after a failed write, no further request is accepted
                }
                super.send(head, response, isLast, content, new Callback.Nested(callback) {
                    @Override
                    public void failed(Throwable failure) {
                        hasWriteFailed = true;
                        super.failed(failure);
                    }
                });
            }
        };
    }

    @Override
    protected HttpParser newHttpParser(HttpCompliance compliance) {
        // Only Jetty's own parser reveals the handler.
        HttpParser.RequestHandler handler = (HttpParser.RequestHandler) super.newHttpParser(compliance).getHandler();
        return new ShortFieldsParser(handler, getHttpConfiguration(), compliance);
    }

    @Override
    protected RequestHandler newRequestHandler() {
        return new RequestHandler() {
            private int knownFields;

            @Override
            public void startRequest(String method, String uri, HttpVersion version) {
                if (hasWriteFailed || !getEndPoint().isOpen()) {  // Jetty would run all requests in its buffer
                    throw new HttpException.RuntimeException(HttpStatus.BAD_REQUEST_400, "the connection has ended");
                }
                setItems(HeaderMemory.itemsOfUrl(uri));
                refuseZone(uri);
                knownFields = 0;
                super.startRequest(method, uri, version);
            }

            @Override
            public void parsedHeader(HttpField field) {
                setItems(items + HeaderMemory.itemsOfField(field.getName(), field.getValue()));
                if (field.getHeader() == HttpHeader.TRANSFER_ENCODING) {  // no event shows an incomplete trailer
                    trailerBytes = 2 * getHttpConfiguration().getRequestHeaderSize();
                }
                if (field.getHeader() == HttpHeader.HOST) {
                    refuseZone(field.getValue());
                }
                if (field.getHeader() != null && ++knownFields > MAX_KNOWN_FIELDS) {
                    throw new HttpException.RuntimeException(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431,
                            "a request has at most " + MAX_KNOWN_FIELDS + " standard header fields");
                }
                super.parsedHeader(field);
            }

            @Override
            public boolean headerComplete() {
                framingRecords.set(0);
                if (getParser().hasContent() || !isRequestBufferEmpty()) {  // a body, or the next request
                    bufferBytes = getInputBufferSize() / BUFFER_DIVISOR;
                }
                countBytes();
                return super.headerComplete();
            }

            @Override
            public boolean content(ByteBuffer bytes) {
                framingRecords.set(0);
                return super.content(bytes);
            }

            @Override
            public void parsedTrailer(HttpField field) {
                setItems(items + HeaderMemory.itemsOfField(field.getName(), field.getValue()));
                super.parsedTrailer(field);
            }
        };
    }

    /** Each time that Java parses a zone, it lists all network interfaces. */
    private static void refuseZone(String hostOrUrl) {
        if (hostOrUrl != null && WITH_ZONE.matcher(hostOrUrl).lookingAt()) {
            throw new HttpException.RuntimeException(HttpStatus.BAD_REQUEST_400, "a host must not have an IPv6 zone");
        }
    }

    private void setItems(int count) {
        if (count > MAX_ITEMS) {
            throw new HttpException.RuntimeException(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431,
                    "a request has at most " + MAX_ITEMS + " header fields, cookies and query parameters");
        }
        items = count;
        countBytes();
        if (isEvicted) {  // it no longer counts, and closing it waits behind the other work of the threads
            throw new HttpException.RuntimeException(HttpStatus.SERVICE_UNAVAILABLE_503, "too many connections");
        }
    }

    private void countBytes() {
        long bytes = HeaderMemory.bytes(getParser().getHeaderLength(), items) + trailerBytes + bufferBytes;
        long before = countedBytes.getAndAccumulate(bytes, Math::max);
        if (bytes > before) {
            memory.grow(this, bytes - before);
        }
    }
}
