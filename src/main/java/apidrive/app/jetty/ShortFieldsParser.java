package apidrive.app.jetty;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.List;

import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.HttpConfiguration;

/**
 * Refuses long values in the header fields that Jetty splits into lists before any queue of the node. That takes
 * quadratic time, 90 ms for 32 KB. Jetty reports a field only afterwards, so this looks at the bytes first.
 */
final class ShortFieldsParser extends HttpParser {
    private static final int MAX_LINE_BYTES = 512;
    private static final List<String> NAMES =
            List.of("Connection", "Content-Length", "Expect", "Host", "Transfer-Encoding", "Upgrade");

    private final byte[] lineStart = new byte[32];
    private int lineBytes;

    ShortFieldsParser(RequestHandler handler, HttpConfiguration http, HttpCompliance compliance) {
        super(handler, http.getRequestHeaderSize(), compliance);
        setHeaderCacheSize(http.getHeaderCacheSize());
        setHeaderCacheCaseSensitive(http.isHeaderCacheCaseSensitive());
    }

    @Override
    protected boolean parseFields(ByteBuffer buffer) {
        for (int at = buffer.position(); at < buffer.limit(); at++) {
            byte next = buffer.get(at);
            if (next == '\n' && lineBytes == 0) {
                break;  // the empty line after the fields
            } else if (next == '\n') {
                lineBytes = 0;
            } else if (next != '\r') {
                append(next);
            }
        }
        return super.parseFields(buffer);
    }

    private void append(byte next) {
        if (lineBytes < lineStart.length) {
            lineStart[lineBytes] = next;
        } else if (lineBytes == MAX_LINE_BYTES) {
            String name = new String(lineStart, US_ASCII).split(":", 2)[0];
            if (NAMES.stream().anyMatch(name::equalsIgnoreCase)) {
                throw new HttpException.RuntimeException(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431,
                        "the field " + name + " has at most " + MAX_LINE_BYTES + " bytes");
            }
        }
        lineBytes++;
    }
}
