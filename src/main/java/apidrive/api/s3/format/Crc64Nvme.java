package apidrive.api.s3.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.Checksum;

/** CRC-64/NVME (NVM Command Set Specification, "64b CRC"), which the JDK lacks. Reads eight bytes in each step. */
final class Crc64Nvme implements Checksum {
    static final long POLYNOMIAL = 0x9A6C9329AC4BC9B5L;  // with its bits reversed
    /** {@code TABLES[n][b]} is the remainder of the byte {@code b}, followed by {@code n} zero bytes. */
    private static final long[][] TABLES = tables();

    private long remainder = -1;

    @Override
    public void update(int value) {
        remainder = TABLES[0][(int) (remainder ^ value) & 0xFF] ^ remainder >>> Byte.SIZE;
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length).order(ByteOrder.LITTLE_ENDIAN);
        while (rest.remaining() >= Long.BYTES) {
            long word = remainder ^ rest.getLong();
            long next = 0;
            for (int at = 0; at < Long.BYTES; at++) {
                next ^= TABLES[Long.BYTES - 1 - at][(int) (word >>> at * Byte.SIZE) & 0xFF];
            }
            remainder = next;
        }
        while (rest.hasRemaining()) {
            update(rest.get());
        }
    }

    @Override
    public long getValue() {
        return ~remainder;
    }

    @Override
    public void reset() {
        remainder = -1;
    }

    private static long[][] tables() {
        long[][] tables = new long[Long.BYTES][1 << Byte.SIZE];
        for (int value = 0; value < tables[0].length; value++) {
            long remainder = value;
            for (long[] table : tables) {
                for (int bit = 0; bit < Byte.SIZE; bit++) {
                    remainder = remainder >>> 1 ^ (remainder & 1) * POLYNOMIAL;
                }
                table[value] = remainder;
            }
        }
        return tables;
    }
}
