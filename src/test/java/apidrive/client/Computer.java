package apidrive.client;

import static apidrive.testing.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The computer of one person: runs commands with a settings folder of its own. */
public record Computer(Path home) {
    private static final String CONFIG = "XDG_CONFIG_HOME";

    /** Logs in to an account that {@link Person#invite} created. */
    public static Computer login(Path folder, Object server, String name) throws IOException {
        Computer computer = new Computer(Files.createTempDirectory(folder, name));
        computer.ok("login", server, "--user", name, "--password-file", computer.file(PASSWORD));
        return computer;
    }

    /** Runs a command that must succeed, and returns its output. */
    public String ok(Object... arguments) {
        Cli.Run run = run(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    /** Runs a command that must fail, and returns its error messages. */
    public String fails(Object... arguments) {
        Cli.Run run = run(arguments);
        assertThat(run.code()).as(run.out()).isNotZero();
        return run.err();
    }

    /** Returns the arguments for a subcommand of {@code encryption} with this encryption password. */
    public Object[] encryption(String password, Object... arguments) {
        return Stream.of(new Object[] {"encryption"}, arguments, new Object[] {"--password-file", file(password),
            "--login-password-file", file(PASSWORD)}).flatMap(Stream::of).toArray();
    }

    /** Runs a command that must succeed, and returns its warnings. */
    public String warnings(Object... arguments) {
        Cli.Run run = run(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.err();
    }

    /** Writes a new file with this text. */
    public Path file(String text) {
        try {
            return Files.writeString(Files.createTempFile(home, null, null), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Cli.Run run(Object... arguments) {
        System.setProperty(CONFIG, home.toString());
        try {
            return Cli.run(arguments);
        } finally {
            System.clearProperty(CONFIG);
        }
    }
}
