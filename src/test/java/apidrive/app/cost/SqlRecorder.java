package apidrive.app.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;

/**
 * Passes what the JDBC driver sends to PostgreSQL to the {@link Recording}. It reads the messages on the socket, so it
 * misses no statement. See "Message Formats" in PostgreSQL's manual.
 */
public final class SqlRecorder extends SocketFactory {
    /** Makes the driver use this class when appended to a JDBC URL. */
    static final String URL_OPTIONS = "?sslmode=disable&socketFactory=" + SqlRecorder.class.getName();

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new Messages(super.getOutputStream());
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    /** The messages of one connection. The driver flushes only whole messages. */
    private static final class Messages extends FilterOutputStream {
        private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
        private final Map<String, String> prepared = new HashMap<>();
        private final List<String> statements = new ArrayList<>();
        private int roundTrips;
        private boolean hasStarted;

        Messages(OutputStream socket) {
            super(socket);
        }

        @Override
        public void write(int value) {
            unread.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            unread.write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            ByteBuffer messages = ByteBuffer.wrap(unread.toByteArray());
            unread.reset();
            while (hasStarted && messages.hasRemaining()) {  // the first message has no type
                byte type = messages.get();
                int end = messages.position() + messages.getInt();
                read(type, messages);
                messages.position(end);
            }
            hasStarted = true;
            out.write(messages.array());
        }

        private void read(byte type, ByteBuffer body) {
            switch (type) {
                case 'P' -> prepared.put(text(body), text(body));
                case 'B' -> {
                    text(body);  // the portal
                    statements.add(prepared.get(text(body)));
                }
                case 'Q' -> statements.add(text(body));
                case 'S' -> endRoundTrip();
                default -> { }
            }
        }

        private void endRoundTrip() {
            roundTrips++;
            if (!statements.isEmpty() && statements.get(0).startsWith("BEGIN")
                    && !statements.getLast().matches("COMMIT|ROLLBACK")) {
                return;
            }
            if (statements.stream().anyMatch(sql -> !sql.isEmpty())) {  // the pool tests with an empty statement
                Recording.add(new Transaction(List.copyOf(statements), roundTrips));
            }
            statements.clear();
            roundTrips = 0;
        }

        private static String text(ByteBuffer body) {
            int start = body.position();
            int end = start;
            while (body.get(end) != 0) {
                end++;
            }
            body.position(end + 1);
            return new String(body.array(), start, end - start, UTF_8);
        }
    }
}
