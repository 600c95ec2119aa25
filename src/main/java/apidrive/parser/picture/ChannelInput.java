package apidrive.parser.picture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import javax.imageio.stream.ImageInputStreamImpl;

/** Gives a file to ImageIO, whose own streams would keep all bytes in memory or in a temporary file. */
final class ChannelInput extends ImageInputStreamImpl {
    private final SeekableByteChannel file;
    private final long length;
    private final ByteBuffer buffer = ByteBuffer.allocate(8_192).limit(0);  // decoders often read single bytes
    private long bufferStart;

    ChannelInput(SeekableByteChannel file) throws IOException {
        this.file = file;
        this.length = file.size();
    }

    @Override
    public int read() throws IOException {
        bitOffset = 0;
        if (streamPos < bufferStart || streamPos >= bufferStart + buffer.limit()) {
            bufferStart = streamPos;
            file.position(streamPos).read(buffer.clear());
            buffer.flip();
        }
        return buffer.hasRemaining() ? Byte.toUnsignedInt(buffer.get((int) (streamPos++ - bufferStart))) : -1;
    }

    @Override
    public int read(byte[] into, int offset, int maxCount) throws IOException {
        bitOffset = 0;
        int count = file.position(streamPos).read(ByteBuffer.wrap(into, offset, maxCount));
        streamPos += Math.max(count, 0);
        return count;
    }

    @Override
    public long length() {
        return length;
    }
}
