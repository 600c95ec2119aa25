package apidrive.parser.picture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import apidrive.parser.UnreadableFile;

/** The tables that the next scan of a JPEG uses, as far as DC coefficients need them (ITU-T T.81, B.2.4). */
final class JpegTables {
    private static final int MAX_CODE_BITS = 16;
    private static final int COEFFICIENTS = 64;

    /** A byte that holds two numbers of four bits. */
    record Halves(int high, int low) {
        static Halves read(ByteBuffer segment) {
            int both = Byte.toUnsignedInt(segment.get());
            return new Halves(both >> 4, both & 0xF);
        }
    }

    /** {@code counts} has the number of codes of each length; {@code symbols} are in the order of their codes. */
    record HuffmanTable(int[] counts, byte[] symbols) {
        int readSymbol(JpegInput in) throws IOException {
            int shorterCodes = 0;
            int index = 0;  // among the codes of the current length
            for (int count : counts) {
                index = (index << 1) | in.readBit();
                if (index < count) {
                    return symbols[shorterCodes + index];
                }
                index -= count;
                shorterCodes += count;
            }
            throw UnreadableFile.damaged();
        }
    }

    private final Map<Integer, HuffmanTable> huffmanTables = new HashMap<>();
    private final Map<Integer, Integer> quantizers = new HashMap<>();
    private int restartInterval;

    void readHuffmanTables(ByteBuffer segment) {
        while (segment.remaining() > MAX_CODE_BITS) {
            int id = segment.get();  // 0 to 3 for DC coefficients
            int[] counts = new int[MAX_CODE_BITS];
            Arrays.setAll(counts, length -> Byte.toUnsignedInt(segment.get()));
            byte[] symbols = new byte[Arrays.stream(counts).sum()];
            segment.get(symbols);
            huffmanTables.put(id, new HuffmanTable(counts, symbols));
        }
    }

    void readQuantizationTables(ByteBuffer segment) {
        while (segment.remaining() > COEFFICIENTS) {
            Halves precisionAndId = Halves.read(segment);
            int bytes = precisionAndId.high() + 1;
            quantizers.put(precisionAndId.low(), bytes == 1 ? Byte.toUnsignedInt(segment.get()) : segment.getChar());
            segment.position(segment.position() + (COEFFICIENTS - 1) * bytes);
        }
    }

    void readRestartInterval(ByteBuffer segment) {
        restartInterval = segment.getChar();
    }

    /** Returns null if the file has not defined the table; a scan that only refines values needs none. */
    HuffmanTable huffmanTable(int id) {
        return huffmanTables.get(id);
    }

    /** Returns the factor of DC coefficients in a quantization table. */
    int quantizer(int id) {
        return quantizers.get(id);
    }

    /** Whether a restart marker precedes the coding unit with this number. */
    boolean restartsAt(int unit) {
        return restartInterval > 0 && unit > 0 && unit % restartInterval == 0;
    }
}
