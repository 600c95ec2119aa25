package apidrive.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads names and passwords. A password is never an argument, because other users can see the arguments. */
public final class Prompt {
    private static final int MAX_FILE_BYTES = 4_096;

    private Prompt() {
    }

    public static String name() {
        return requireAnswer(console("--user").readLine("Name: ")).strip();
    }

    /** Asks for the code of a second factor. {@code option} gives it without a terminal. */
    public static String code(String option) {
        return requireAnswer(console(option + " for the code of your second factor")
                .readLine("Code from your authenticator app, or a recovery code: "));
    }

    /** Reads the first line of {@code file}, where "-" means standard input. If it is null, prompts without echo. */
    public static String password(String file) {
        return secret("Password", "--password-file", file);
    }

    /** Reads a secret like {@link #password}. {@code option} is the option that names the file. */
    public static String secret(String label, String option, String file) {
        if (file == null) {
            return new String(requireAnswer(console(option).readPassword("%s: ", label)));
        }
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            return new String(in.readNBytes(MAX_FILE_BYTES), UTF_8).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "the password cannot be read: " + Report.describe(e));
        }
    }

    private static Console console(String option) {
        return Optional.ofNullable(System.console())
                .orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "without a terminal, use " + option));
    }

    private static <T> T requireAnswer(T answer) {
        return Optional.ofNullable(answer).orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "cancelled"));
    }
}
