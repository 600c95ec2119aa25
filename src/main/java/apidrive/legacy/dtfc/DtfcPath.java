package apidrive.legacy.dtfc;

import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;

/**
 * A path of dtfc: {@code /first} or {@code /first/option}.
 *
 * @param first  a hash, or a file name
 * @param option empty if there is none; unknown options are ignored
 */
record DtfcPath(String first, Optional<String> option) {
    /** Digits of a SHA-512 in hexadecimal. */
    static final int DIGITS = 128;
    private static final Pattern SHA512 = Pattern.compile("[0-9a-fA-F]{" + DIGITS + "}");

    /** Parses a path; empty if it has another form. */
    static Optional<DtfcPath> of(String path) {
        String[] segments = path.split("/", -1);
        if (segments.length < 2 || segments.length > 3 || segments[1].isEmpty()) {
            return Optional.empty();
        }
        boolean hasOption = segments.length == 3 && !segments[2].isEmpty();
        return Optional.of(new DtfcPath(segments[1], hasOption ? Optional.of(segments[2]) : Optional.empty()));
    }

    /** Returns the hash in lower case; empty if {@link #first} is not a hash. */
    Optional<String> sha512() {
        return SHA512.matcher(first).matches() ? Optional.of(LowerCase.of(first)) : Optional.empty();
    }

    boolean has(String wanted) {
        return option.filter(wanted::equals).isPresent();
    }

    /**
     * Whether original dtfc servers must not be asked; the nodes of this network still are. As in dtfc,
     * {@code nopeerload} may appear anywhere in the option.
     */
    boolean isNoPeerLoad() {
        return option.filter(text -> text.contains("nopeerload")).isPresent();
    }
}
