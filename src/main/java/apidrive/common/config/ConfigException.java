package apidrive.common.config;

import java.util.List;

/** Thrown if the settings are invalid. The message lists all errors, one per line. */
public final class ConfigException extends RuntimeException {
    private final List<String> errors;

    ConfigException(List<String> errors) {
        super("The settings have " + (errors.size() == 1 ? "an error" : errors.size() + " errors")
                + ":\n  - " + String.join("\n  - ", errors));
        this.errors = List.copyOf(errors);
    }

    /** Returns one message per error; never empty. */
    public List<String> errors() {
        return errors;
    }
}
