package apidrive.piece;

/** Arithmetic in GF(2^8) with the polynomial x^8 + x^4 + x^3 + x^2 + 1. Elements are 0 to 255; addition is XOR. */
final class GaloisField {
    private static final int SIZE = 256;
    private static final int POLYNOMIAL = 0x11d;
    private static final byte[][] PRODUCTS = new byte[SIZE][SIZE];
    private static final int[] INVERSES = new int[SIZE];

    static {
        for (int a = 1; a < SIZE; a++) {
            for (int b = 1; b < SIZE; b++) {
                int product = shiftAndAdd(a, b);
                PRODUCTS[a][b] = (byte) product;
                if (product == 1) {
                    INVERSES[a] = b;
                }
            }
        }
    }

    private GaloisField() {
    }

    /** Returns the multiplicative inverse of an element other than 0. */
    static int inverse(int element) {
        return INVERSES[element];
    }

    /** Adds {@code factor} times each byte of {@code source} to the byte of {@code target} at the same index. */
    static void addMultiple(byte[] target, int factor, byte[] source) {
        byte[] products = PRODUCTS[factor];
        for (int i = 0; i < target.length; i++) {
            target[i] ^= products[source[i] & 0xff];
        }
    }

    private static int shiftAndAdd(int a, int b) {
        int product = 0;
        int shifted = a;
        for (int bits = b; bits != 0; bits >>= 1) {
            product ^= (bits & 1) * shifted;
            shifted <<= 1;
            if (shifted >= SIZE) {
                shifted ^= POLYNOMIAL;
            }
        }
        return product;
    }
}
