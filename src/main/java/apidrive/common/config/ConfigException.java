package apidrive.common.config;

import java.util.List;

/** Thrown if the settings are invalid. The message lists all errors, one per line. */
public final class ConfigException extends RuntimeException {
    ConfigException(List<String> errors) {
        super("The settings have " + (errors.size() == 1 ? "an error" : errors.size() + " errors")
                + ":\n  - " + String.join("\n  - ", errors));
    }
}
