package apidrive.client.login;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/** Reads a token from a file or from standard input. */
public final class TokenFile {
    private static final String STANDARD_INPUT = "-";
    private static final int MAX_BYTES = 4_096;

    private TokenFile() {
    }

    /** Whether the text can be sent in a header. */
    public static boolean isValid(String text) {
        return text.matches("[\\x21-\\x7E]+");
    }

    /** Returns the token in the file; throws a {@link CommandFailure} if there is none. */
    public static String read(String file) {
        try {
            byte[] bytes = file.equals(STANDARD_INPUT) ? System.in.readNBytes(MAX_BYTES)
                    : Files.readAllBytes(Path.of(file));
            String text = new String(bytes, StandardCharsets.UTF_8).strip();
            if (isValid(text)) {
                return text;
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "the token cannot be read: " + e);
        }
        throw new CommandFailure(ExitCode.FAILED, file + " contains no valid token");
    }
}
