package apidrive.parser;

import java.io.IOException;

/** A failure that the file itself causes, so that another attempt is useless. */
public final class UnreadableFile extends IOException {
    private static final int MAX_CHARACTERS = 200;

    /** {@code reason} is a sentence for a person, without a full stop. It is cut to one line of 200 characters. */
    public UnreadableFile(String reason) {
        super(reason.substring(0, Math.min(reason.length(), MAX_CHARACTERS)).replaceAll("\\p{C}", " "));
    }

    public static UnreadableFile damaged() {
        return new UnreadableFile("This file is damaged, or uses a feature that the server cannot read");
    }

    public static UnreadableFile tooComplex() {
        return new UnreadableFile("Reading this file takes too much memory or time");
    }
}
