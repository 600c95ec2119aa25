package apidrive.common.config;

import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;

/** What clients may do without signing in. Shared links and rights granted to IP addresses work regardless. */
public enum PublicAccess {
    NONE, READ, WRITE;

    /** Reads {@link #text}; empty for any other text. */
    public static Optional<PublicAccess> parse(String text) {
        return Stream.of(values()).filter(access -> access.text().equals(text)).findFirst();
    }

    /** The value of the setting. */
    public String text() {
        return LowerCase.of(name());
    }

    public boolean includes(PublicAccess other) {
        return compareTo(other) >= 0;
    }
}
