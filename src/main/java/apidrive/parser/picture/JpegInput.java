package apidrive.parser.picture;

import java.io.IOException;
import java.nio.ByteBuffer;
import javax.imageio.stream.ImageInputStream;

import apidrive.parser.UnreadableFile;

/** Reads the segments of a JPEG, and the bits of its scans (ITU-T T.81, B.1). */
final class JpegInput {
    private static final int ESCAPE = 0xFF;
    private static final int FIRST_RESTART = 0xD0;
    private static final int LAST_RESTART = 0xD7;

    private final ImageInputStream file;
    private int currentByte;
    private int bitsLeft;

    JpegInput(ImageInputStream file) {
        this.file = file;
    }

    /** Skips the rest of a scan; returns the second byte of the next marker. */
    int nextMarker() throws IOException {
        int marker;
        do {
            marker = nextMarkerOrRestart();
        } while (marker >= FIRST_RESTART && marker <= LAST_RESTART);
        return marker;
    }

    /** Skips the rest of a restart interval; returns the second byte of the marker that ends it. */
    int nextMarkerOrRestart() throws IOException {
        bitsLeft = 0;
        int previous;
        int next = 0;
        do {
            previous = next;
            next = file.readUnsignedByte();
        } while (previous != ESCAPE || next == ESCAPE || next == 0);
        return next;
    }

    /** Returns the whole segment of the marker that was just read, positioned behind the marker and the length. */
    ByteBuffer readSegment(int marker) throws IOException {
        int length = Math.max(file.readUnsignedShort(), Short.BYTES);
        ByteBuffer segment = ByteBuffer.allocate(Short.BYTES + length).put((byte) ESCAPE).put((byte) marker)
                .putShort((short) length);
        file.readFully(segment.array(), segment.position(), segment.remaining());
        return segment;
    }

    int readBit() throws IOException {
        if (bitsLeft == 0) {
            currentByte = file.readUnsignedByte();
            bitsLeft = Byte.SIZE;
            if (currentByte == ESCAPE && file.readUnsignedByte() != 0) {
                throw UnreadableFile.damaged();
            }
        }
        return (currentByte >> --bitsLeft) & 1;
    }

    /** Reads a number of this many bits, which is negative if its first bit is 0 (F.2.2.1). */
    int readSigned(int bits) throws IOException {
        int value = 0;
        for (int bit = 0; bit < bits; bit++) {
            value = (value << 1) | readBit();
        }
        return bits > 0 && value >> (bits - 1) == 0 ? value - (1 << bits) + 1 : value;
    }
}
