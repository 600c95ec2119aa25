package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

import apidrive.common.text.LowerCase;

/** Reads a sorted list of SHA-512s, one in each line. Lines may be blank, and hashes may be repeated. */
final class HashLines {
    private static final int MAX_LINE_BYTES = 200;

    private final InputStream in;
    private String last = "";
    private long count;

    /** {@code in} should be buffered. */
    HashLines(InputStream in) {
        this.in = in;
    }

    /**
     * Returns the next hash in lower case; empty after the last one. Throws MALFORMED if a line is not a hash, or the
     * list is not sorted.
     */
    Optional<String> next() throws IOException {
        StringBuilder line = new StringBuilder();
        int read;
        do {
            read = in.read();
            if (read >= 0 && read != '\n') {
                line.append((char) read);
            } else if (!line.toString().isBlank()) {
                return Optional.of(validate(LowerCase.of(line.toString().strip())));
            } else {
                line.setLength(0);
            }
        } while (read >= 0 && line.length() <= MAX_LINE_BYTES);
        if (read >= 0) {
            throw MALFORMED.because("the line after " + count + " hashes has more than " + MAX_LINE_BYTES + " bytes");
        }
        return Optional.empty();
    }

    /** Returns the number of lines with a hash so far. */
    long count() {
        return count;
    }

    private String validate(String line) {
        if (new DtfcPath(line, Optional.empty()).sha512().isEmpty()) {
            throw MALFORMED.because("'" + line + "' is not a SHA-512 of 128 hexadecimal digits");
        }
        if (line.compareTo(last) < 0) {
            throw MALFORMED.because("the list is not sorted (use LC_ALL=C sort -u): " + line + " comes after " + last);
        }
        last = line;
        count++;
        return line;
    }
}
