package apidrive.bench.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

import jdk.net.ExtendedSocketOptions;

/**
 * A keep-alive connection to a server on loopback. It sends ready-made requests and reads each response, chunked or
 * not, into one buffer. Not thread-safe.
 */
public final class HttpConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String NO_CONTENT = "HTTP/1.1 204 ";  // has neither a body nor a length (RFC 9110, 15.3.5)
    /** Capacity for answers of a few lines. */
    public static final int SMALL = 1 << 9;
    private static final int FIRST_CAPACITY = 1 << 17;
    private static final int CHUNKED = -1;
    private static final int NO_LENGTH = -2;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private byte[] buffer;
    private int filled;
    private int bodyFrom;
    private int bodyLength;
    private boolean acknowledgesAtOnce;

    public HttpConnection(int port) throws IOException {
        this(port, FIRST_CAPACITY);
    }

    /** {@code capacity} is the initial size of the buffer, which grows as needed. */
    public HttpConnection(int port, int capacity) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port), capacity);
    }

    /** Uses a socket that is connected already. */
    public HttpConnection(Socket socket, int capacity) throws IOException {
        this.socket = socket;
        buffer = new byte[capacity];
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = socket.getInputStream();
        out = socket.getOutputStream();
    }

    /** A request without a body. */
    public static byte[] get(String path) {
        return ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** A request that ends with the bytes of {@code body}. */
    public static byte[] request(String method, String path, String type, byte[] body) {
        byte[] head = (method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: " + type
                + "\r\nContent-Length: " + body.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
        byte[] request = Arrays.copyOf(head, head.length + body.length);
        System.arraycopy(body, 0, request, head.length, body.length);
        return request;
    }

    /** Sends the first bytes of a request; {@link #exchange} sends the last ones. */
    public void send(byte[] part) throws IOException {
        out.write(part);
    }

    /** Sends a request and reads its answer, which {@link #body()} then shows; throws for any status but 2xx. */
    public void exchange(byte[] request) throws IOException {
        if (status(request) / 100 != 2) {
            throw new IOException(new String(buffer, 0, bodyFrom + bodyLength, StandardCharsets.UTF_8));
        }
    }

    /** Sends a request and reads its answer; returns its status, whatever it is. */
    public int status(byte[] request) throws IOException {
        int status = begin(request);
        if (bodyLength == NO_LENGTH) {
            throw new IOException("an answer without length: " + head());
        } else if (bodyLength == CHUNKED) {
            bodyLength = readChunked(bodyFrom);
        } else if (readUntil(bodyFrom + bodyLength) != filled) {
            throw new IOException("the body is longer than its Content-Length");
        }
        return status;
    }

    /**
     * Sends a request and reads only the head of its answer; returns its status. {@link #bodyLength()} is then the
     * Content-Length, or negative. Unless the request was a HEAD, the caller must {@link #read} the whole body.
     */
    public int begin(byte[] request) throws IOException {
        out.write(request);
        if (acknowledgesAtOnce) {
            socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
        }
        filled = 0;
        bodyFrom = readHead();
        String head = head();
        bodyLength = contentLength(head);
        return Integer.parseInt(head, "HTTP/1.1 ".length(), "HTTP/1.1 200".length(), 10);
    }

    /** Fills the array with the next bytes of the body, after {@link #begin}. */
    public void read(byte[] into) throws IOException {
        int buffered = Math.min(into.length, filled - bodyFrom);
        System.arraycopy(buffer, bodyFrom, into, 0, buffered);
        bodyFrom += buffered;
        if (buffered + in.readNBytes(into, buffered, into.length - buffered) < into.length) {
            throw new EOFException("the server closed the connection");
        }
    }

    /** Turns delayed ACKs off. They stall a server for 40 ms if it sends head and body apart, without TCP_NODELAY. */
    public void acknowledgeAtOnce() {
        acknowledgesAtOnce = true;
    }

    /** The status line and headers of the last answer. */
    public String head() {
        return new String(buffer, 0, bodyFrom, StandardCharsets.ISO_8859_1);
    }

    /** Bytes of the last answer's body. */
    public int bodyLength() {
        return bodyLength;
    }

    /** A copy of the last answer's body. */
    public byte[] body() {
        return Arrays.copyOfRange(buffer, bodyFrom, bodyFrom + bodyLength);
    }

    /** A copy of a range of the last answer's body. */
    public byte[] body(int from, int length) {
        return Arrays.copyOfRange(buffer, bodyFrom + from, bodyFrom + from + length);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private int readHead() throws IOException {
        int searched = 0;
        while (true) {
            fill();
            for (int i = searched; i + 4 <= filled; i++) {
                if (buffer[i] == '\r' && buffer[i + 1] == '\n' && buffer[i + 2] == '\r' && buffer[i + 3] == '\n') {
                    return i + 4;
                }
            }
            searched = Math.max(0, filled - 3);
        }
    }

    private static int contentLength(String head) {
        if (head.startsWith(NO_CONTENT)) {
            return 0;
        }
        String lower = head.toLowerCase(Locale.ROOT);
        int at = lower.indexOf("\r\ncontent-length:");
        if (at >= 0) {
            return Integer.parseInt(head.substring(at + 17, head.indexOf("\r\n", at + 2)).strip());
        }
        return lower.contains("\r\ntransfer-encoding: chunked") ? CHUNKED : NO_LENGTH;
    }

    /** Decodes a chunked body in place (RFC 9112, 7.1); returns its length. */
    private int readChunked(int headEnd) throws IOException {
        int to = headEnd;
        int at = headEnd;
        while (true) {
            int lineEnd = lineEnd(at);
            int size = Integer.parseInt(new String(buffer, at, lineEnd - at, StandardCharsets.US_ASCII).strip(), 16);
            at = lineEnd + 2;
            readUntil(at + size + 2);
            System.arraycopy(buffer, at, buffer, to, size);
            to += size;
            at += size + 2;
            if (size == 0) {
                return to - headEnd;
            }
        }
    }

    private int lineEnd(int from) throws IOException {
        for (int at = from; ; at++) {
            readUntil(at + 2);
            if (buffer[at] == '\r' && buffer[at + 1] == '\n') {
                return at;
            }
        }
    }

    private int readUntil(int end) throws IOException {
        while (filled < end) {
            fill();
        }
        return end;
    }

    private void fill() throws IOException {
        if (filled == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
        int count = in.read(buffer, filled, buffer.length - filled);
        if (count < 0) {
            throw new EOFException("the server closed the connection");
        }
        filled += count;
    }
}
