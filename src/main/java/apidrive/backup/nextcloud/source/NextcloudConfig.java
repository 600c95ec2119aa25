package apidrive.backup.nextcloud.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/**
 * The settings of a Nextcloud. As in Nextcloud, the files {@code config/*.config.php} override {@code config.php} in
 * the order of their names, and an environment variable such as {@code NC_dbhost} overrides all files.
 */
public final class NextcloudConfig {
    private static final String VARIABLE_PREFIX = "NC_";

    private final Map<String, Object> values = new HashMap<>();

    /** Reads the settings of the Nextcloud in {@code folder}. Throws a {@link CommandFailure} if there is none. */
    NextcloudConfig(Path folder, Map<String, String> environment) throws IOException {
        Path main = folder.resolve("config").resolve("config.php");
        if (!Files.isReadable(main)) {
            throw new CommandFailure(ExitCode.USAGE, "cannot read " + main + ". Name the folder in which Nextcloud "
                    + "is installed, and run this as the user of its web server, such as www-data.");
        }
        read(main);
        try (Stream<Path> files = Files.list(main.getParent())) {
            for (Path further : files.filter(file -> file.toString().endsWith(".config.php")).sorted().toList()) {
                read(further);
            }
        }
        environment.forEach((name, value) -> {
            if (name.startsWith(VARIABLE_PREFIX)) {
                values.put(name.substring(VARIABLE_PREFIX.length()), value);
            }
        });
    }

    /** Returns a string, or a map for a PHP array. Numbers, {@code true} and {@code false} are strings. */
    public Optional<Object> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Returns a value that is neither an array nor empty. */
    public Optional<String> text(String key) {
        return get(key).filter(String.class::isInstance).map(String.class::cast).filter(text -> !text.isEmpty());
    }

    /** Returns a {@link #text}, or throws a {@link CommandFailure}. */
    public String require(String key) {
        return text(key).orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "config.php has no plain value for '"
                + key + "'. Give it in the environment variable " + VARIABLE_PREFIX + key + "."));
    }

    private void read(Path file) throws IOException {
        values.putAll(PhpLiterals.config(new String(Files.readAllBytes(file), UTF_8)));
    }
}
