package apidrive.common.wire;

import java.io.IOException;
import java.io.InputStream;

/**
 * Wraps a stream in order to count or limit its bytes. Unlike in {@link java.io.FilterInputStream}, single and skipped
 * bytes also pass {@link #readSome}.
 */
public abstract class BulkFilter extends BulkInput {
    protected final InputStream in;

    protected BulkFilter(InputStream in) {
        this.in = in;
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
