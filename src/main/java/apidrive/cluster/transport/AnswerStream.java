package apidrive.cluster.transport;

import java.io.IOException;

import apidrive.common.wire.BulkFilter;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.io.Closer;

/** The body of an answer. Closing it early closes the connection, because the library would read all the rest. */
public final class AnswerStream extends BulkFilter {
    private final HttpUriRequestBase request;
    private final ClassicHttpResponse answer;
    private long unread;

    public AnswerStream(HttpUriRequestBase request, ClassicHttpResponse answer) throws IOException {
        super(answer.getEntity().getContent());
        this.request = request;
        this.answer = answer;
        this.unread = answer.getEntity().getContentLength();
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        unread -= Math.max(0, count);
        return count;
    }

    @Override
    public void close() {
        if (unread != 0) {
            request.cancel();
        }
        Closer.closeQuietly(in);  // returns the connection to its pool
        Closer.closeQuietly(answer);
    }
}
