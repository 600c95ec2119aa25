package apidrive.http;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;

import jakarta.servlet.ServletOutputStream;

/**
 * Writes a buffer to the container's stream, without copying if possible. Servlet 6.0 only writes arrays, but the
 * streams of Jetty and Tomcat accept a buffer, as all do from Servlet 6.1. The method is looked up in the stream's
 * runtime class, because a container may hide its classes from a WAR. Other streams get an array.
 */
public final class BufferOutput {
    private static final String WRITE = "write";
    private static final MethodType DECLARED_TYPE = MethodType.methodType(void.class, ByteBuffer.class);
    private static final MethodType CALL_TYPE =
            MethodType.methodType(void.class, ServletOutputStream.class, ByteBuffer.class);
    private static volatile WriteMethod last = new WriteMethod(null, null);

    /** A stream class and its method for writing a buffer; {@code write} is null if it has none. */
    private record WriteMethod(Class<?> stream, MethodHandle write) {
    }

    /** A stream that keeps a buffer until it is sent, instead of copying it. */
    public interface Queue {
        void add(ByteBuffer bytes);
    }

    private BufferOutput() {
    }

    /** Writes from the buffer's first byte up to its limit. The bytes must not change afterwards. */
    public static void write(ByteBuffer bytes, ServletOutputStream out) throws IOException {
        if (out instanceof Queue queue) {
            queue.add(bytes);
            return;
        }
        if (bytes.hasArray()) {
            out.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
            return;
        }
        MethodHandle write = write(out.getClass());
        if (write == null) {
            byte[] copy = new byte[bytes.limit()];
            bytes.get(0, copy);
            out.write(copy);
            return;
        }
        try {
            write.invokeExact(out, bytes.rewind());
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("the stream threw an undeclared exception", e);
        }
    }

    private static MethodHandle write(Class<?> stream) {
        WriteMethod method = last;
        if (method.stream() != stream) {
            method = new WriteMethod(stream, find(stream));
            last = method;
        }
        return method.write();
    }

    private static MethodHandle find(Class<?> stream) {
        try {
            return MethodHandles.publicLookup().findVirtual(stream, WRITE, DECLARED_TYPE).asType(CALL_TYPE);
        } catch (NoSuchMethodException | IllegalAccessException _) {
            return null;
        }
    }
}
