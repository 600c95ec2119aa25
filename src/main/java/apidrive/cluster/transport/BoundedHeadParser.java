package apidrive.cluster.transport;

import java.io.IOException;
import java.io.InputStream;

import apidrive.common.wire.BulkFilter;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.io.SessionInputBuffer;

/**
 * Parses the status lines and headers of one connection's answers, and limits their bytes. The library limits only
 * each line and their number, which allows megabytes, and it accepts interim answers (1xx) without end.
 */
final class BoundedHeadParser extends DefaultHttpResponseParser {
    /** For an answer with its interim answers. The parser reads ahead, so the limit is exact only to 8 KiB. */
    private static final int MAX_BYTES = 64 << 10;

    private int bytesRead;

    BoundedHeadParser(Http1Config limits) {
        super(limits);
    }

    @Override
    public ClassicHttpResponse parse(SessionInputBuffer buffer, InputStream socket) throws IOException, HttpException {
        ClassicHttpResponse answer = super.parse(buffer, new BulkFilter(socket) {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                if (bytesRead >= MAX_BYTES) {
                    throw new MessageConstraintException("the headers of the answer are too long");
                }
                int count = in.read(into, offset, length);
                bytesRead += Math.max(0, count);
                return count;
            }
        });
        if (answer != null && answer.getCode() >= HttpStatus.SC_OK) {  // null: the server has closed the connection
            bytesRead = 0;
        }
        return answer;
    }
}
