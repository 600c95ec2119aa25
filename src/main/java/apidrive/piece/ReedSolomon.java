package apidrive.piece;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A systematic Reed–Solomon code over {@link GaloisField}: any {@code data} pieces of a stripe give all the others.
 * The data pieces are the stripe's bytes in order. Parity piece {@code p} is the sum of each data piece {@code d}
 * times 1 / ({@code p} XOR {@code d}). This is a Cauchy matrix (Blömer et al. 1995), the same as in Intel's ISA-L.
 * With only one data piece, all pieces are copies of it.
 *
 * @param data the number of data pieces; parity pieces are numbered from {@code data} to at most 255
 */
record ReedSolomon(int data) {
    /** Returns the size of each piece of a stripe with this number of bytes. */
    int pieceBytes(int stripeBytes) {
        return Math.ceilDiv(stripeBytes, data);
    }

    /** Cuts a stripe into data pieces of equal size, padded with zeros, and appends {@code parity} pieces. */
    List<byte[]> encode(byte[] stripe, int parity) {
        int size = pieceBytes(stripe.length);
        List<byte[]> dataPieces = new ArrayList<>();
        for (int number = 0; number < data; number++) {
            int from = Math.min(stripe.length, number * size);
            dataPieces.add(Arrays.copyOfRange(stripe, from, from + size));
        }
        List<byte[]> pieces = new ArrayList<>(dataPieces);
        for (int number = data; number < data + parity; number++) {
            pieces.add(combine(row(number), dataPieces));
        }
        return pieces;
    }

    /** Computes one piece from exactly {@code data} pieces of the same stripe, given by their numbers. */
    byte[] rebuild(int wanted, Map<Integer, byte[]> known) {
        List<Integer> numbers = List.copyOf(known.keySet());
        byte[] factors = combine(row(wanted), invert(numbers.stream().map(this::row).toList()));
        return combine(factors, numbers.stream().map(known::get).toList());
    }

    /** Returns the factors of the data pieces that add up to the piece with this number. */
    private byte[] row(int number) {
        byte[] row = new byte[data];
        if (number < data || data == 1) {
            row[number % data] = 1;
        } else {
            for (int column = 0; column < data; column++) {
                row[column] = (byte) GaloisField.inverse(number ^ column);
            }
        }
        return row;
    }

    /** Inverts a square matrix by Gauss–Jordan elimination; any {@code data} different rows are invertible. */
    private List<byte[]> invert(List<byte[]> matrix) {
        byte[][] rows = new byte[data][];
        for (int i = 0; i < data; i++) {
            rows[i] = Arrays.copyOf(matrix.get(i), 2 * data);
            rows[i][data + i] = 1;
        }
        for (int column = 0; column < data; column++) {
            for (int below = column + 1; rows[column][column] == 0; below++) {
                GaloisField.addMultiple(rows[column], 1, rows[below]);
            }
            byte[] pivot = new byte[2 * data];
            GaloisField.addMultiple(pivot, GaloisField.inverse(rows[column][column] & 0xff), rows[column]);
            for (byte[] row : rows) {
                GaloisField.addMultiple(row, row[column] & 0xff, pivot);
            }
            rows[column] = pivot;
        }
        return Arrays.stream(rows).map(row -> Arrays.copyOfRange(row, data, 2 * data)).toList();
    }

    private static byte[] combine(byte[] factors, List<byte[]> vectors) {
        byte[] sum = new byte[vectors.get(0).length];
        for (int i = 0; i < factors.length; i++) {
            GaloisField.addMultiple(sum, factors[i] & 0xff, vectors.get(i));
        }
        return sum;
    }
}
