package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import org.junit.jupiter.api.Test;

class BufferOutputTest {
    private static final byte[] BYTES = "0123456789".getBytes(StandardCharsets.US_ASCII);

    @Test
    void a_stream_that_takes_buffers_gets_the_buffer_itself() throws IOException {
        BufferStream stream = new BufferStream();
        ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES.length).put(BYTES).flip();
        BufferOutput.write(bytes, stream);

        assertThat(stream.received).isSameAs(bytes);
        assertThat(stream.bytes.size()).isZero();
    }

    @Test
    void any_other_stream_gets_the_bytes() throws IOException {
        Plain stream = new Plain();
        BufferOutput.write(ByteBuffer.allocateDirect(BYTES.length).put(BYTES).flip(), stream);
        BufferOutput.write(ByteBuffer.wrap(BYTES, 0, 5), stream);
        Hidden hidden = new Hidden();
        BufferOutput.write(ByteBuffer.allocateDirect(BYTES.length).put(BYTES).flip(), hidden);

        assertThat(stream.bytes.toString(StandardCharsets.US_ASCII)).isEqualTo("012345678901234");
        assertThat(hidden.bytes.toByteArray()).isEqualTo(BYTES);
    }

    @Test
    void propagates_exceptions_of_the_stream() {
        BufferStream stream = new BufferStream();
        stream.isBroken = true;

        assertThatThrownBy(() -> BufferOutput.write(ByteBuffer.allocateDirect(1), stream))
                .isInstanceOf(EOFException.class);
    }

    /** A stream with only the methods of Servlet 6.0. */
    public static class Plain extends ServletOutputStream {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(int one) {
            bytes.write(one);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new UnsupportedOperationException();
        }
    }

    /** A stream that accepts buffers, like those of Jetty and Tomcat. */
    public static final class BufferStream extends Plain {
        private ByteBuffer received;
        private boolean isBroken;

        public void write(ByteBuffer given) throws IOException {
            if (isBroken) {
                throw new EOFException("the client has gone");
            }
            received = given;
        }
    }

    /** A stream whose class is not accessible to the WAR. */
    private static final class Hidden extends Plain {
        @SuppressWarnings("unused")
        public void write(ByteBuffer given) {
            throw new AssertionError();
        }
    }
}
