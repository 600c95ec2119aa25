package apidrive.common.config;

import java.util.Locale;

/** What clients may do without signing in. Shared links and rights granted to IP addresses work regardless. */
public enum PublicAccess {
    NONE, READ, WRITE;

    /** The value of the setting. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean includes(PublicAccess other) {
        return compareTo(other) >= 0;
    }
}
