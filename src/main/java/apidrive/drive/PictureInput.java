package apidrive.drive;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import javax.imageio.stream.ImageInputStreamImpl;

/** Gives a picture to a decoder, and stops the decoder when it works too long: decoders ignore interrupts. */
final class PictureInput extends ImageInputStreamImpl {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(5);
    private static final int MAX_READS = 500_000;  // millions of tiny metadata blocks would fill the heap
    private static final int MAX_READ_BYTES = 256;  // a few bytes can cause much work, so the time is checked often

    private final long deadline = THREADS.getCurrentThreadCpuTime() + MAX_PROCESSOR_TIME.toNanos();
    private byte[] file;
    private int reads;

    PictureInput(byte[] file) {
        this.file = file;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (++reads > MAX_READS || THREADS.getCurrentThreadCpuTime() > deadline) {
            throw new IOException("decoding exceeded its limits");
        }
        if (streamPos >= file.length) {
            return -1;
        }
        int count = (int) Math.min(Math.min(length, MAX_READ_BYTES), file.length - streamPos);
        System.arraycopy(file, (int) streamPos, into, offset, count);
        streamPos += count;
        bitOffset = 0;
        return count;
    }

    @Override
    public void close() throws IOException {
        file = new byte[0];  // the superclass has a finalizer, which would keep the bytes in memory
        super.close();
    }
}
